// Types of page.js, for the modules that are checked.

import type { ClusterClient, ClusterClientOptions } from './actor-cluster-client.js';

export function $(id: string): HTMLElement;
export function button(label: string, act: () => unknown, className?: string): HTMLButtonElement;
export function timeOf(at: number): HTMLTimeElement;
export function notice(message: string, kind?: 'fault' | 'done'): void;
export function attempt<T>(act: () => T | Promise<T>, onRefusal?: () => void): Promise<T | undefined>;
export function sure(question: string, verb: string): Promise<boolean>;
export function connect(options?: Pick<ClusterClientOptions, 'path' | 'accessToken'>): Promise<ClusterClient | null>;
