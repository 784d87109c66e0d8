// The computer's time, as IDs, timestamps, jobs and seals read it. Only the example province moves it.

let offsetMs = 0

/** Returns the time in milliseconds. Use it instead of `Date.now()` for any time that is stored or compared with one. */
export const systemNow = (): number => Date.now() + offsetMs

/** Makes this thread's time run on from `ms`. Null returns it to the computer's time. */
export function moveSystemTime(ms: number | null): void {
  offsetMs = ms === null ? 0 : ms - Date.now()
}

/** Converts a timestamp to the computer's own time in milliseconds, for comparison with another device's clock. */
export const toComputerTime = (instant: string): number => Date.parse(instant) - offsetMs
