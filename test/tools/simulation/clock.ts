// Moves the clock of the whole process, so that ids, sessions and events bear the simulated day too.
import type {Day} from './model/days.ts'

const realNow = Date.now
let shift = 0

Date.now = () => realNow() + shift
globalThis.Date = new Proxy(Date, {
  construct: (target, args, derived) => Reflect.construct(target, args.length === 0 ? [Date.now()] : args, derived),
})

/** Sets the simulated date and time. `time` is Bangkok time, such as 09:00. */
export function setClock(day: Day, time: string): void {
  shift = Date.parse(`${day}T${time}+07:00`) - realNow()
}

export function advanceClockSeconds(seconds: number): void {
  shift += seconds * 1000
}
