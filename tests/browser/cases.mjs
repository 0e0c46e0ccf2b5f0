// Runs named test cases in order, and prints "ok NAME" or "failed NAME: why" for each.

export async function runCases(cases, around = play => play()) {
  for (const [name, play] of Object.entries(cases)) {
    try {
      await around(play);
      console.log(`ok ${name}`);
    } catch (error) {
      process.exitCode = 1;
      console.log(`failed ${name}: ${String(error.stack).replaceAll('\n', '\n  ')}`);
    }
  }
}
