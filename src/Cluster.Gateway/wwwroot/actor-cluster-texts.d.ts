// Types of actor-cluster-texts.js.

/** A text, or a form for each plural category that the language has for `{count}`. */
export type Translation = string | (Partial<Record<Intl.LDMLPluralRule, string>> & { other: string });

/**
 * Adds translations to a language, such as `es` or `pt-BR`. The keys are the English texts. Elements and stores use them at once.
 * An entry that cannot be used is left out with a warning in the console. Returns the English texts that the language still lacks.
 * A right-to-left language mirrors the elements; other languages follow the page's `dir`. A language without a catalog gets English.
 */
export function addTexts(language: string, texts: Record<string, Translation>): string[];
