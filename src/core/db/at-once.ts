type Answers<T> = {[name in keyof T]: Awaited<T[name]>}

/** Waits for several questions at once, each under its name: a page asks them as one statement (see `gathered`). */
export async function atOnce<T extends Record<string, unknown>>(asked: T): Promise<Answers<T>> {
  const answers = Object.entries(asked).map(async ([name, answer]) => [name, await answer])
  return Object.fromEntries(await Promise.all(answers)) as Answers<T>
}
