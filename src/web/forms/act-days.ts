// Finds backdated entries in a form (dates of acts before today) and passes them, with the form's events, to each
// module's `onPastDays`.
import type {Deps, NewEvent, Tx} from '#core'
import {type Day, isDay} from '#thai'
import type {ResolvedFields} from './field-set.ts'

declare module '#core' {
  interface Module {
    /**
     * Called within a form's transaction when the user entered past dates for acts. Receives those dates and the events
     * that the form recorded.
     */
    onPastDays?(tx: Tx, days: readonly Day[], events: readonly NewEvent[]): Promise<void>
  }
}

/** The values of the form's `actDay` fields that lie before today, with the names of their fields. */
export const pastActDays = (fields: ResolvedFields, input: object, today: Day): [name: string, day: Day][] =>
  Object.entries(input).filter(([name, day]) => fields[name]?.widget.isActDay && isDay(String(day)) && day < today)

export async function withPastDateHooks<T>(
  tx: Tx,
  {modules}: Deps,
  days: Day[],
  run: (tx: Tx) => Promise<T>,
): Promise<T> {
  if (days.length === 0) return run(tx)
  const events: NewEvent[] = []
  const result = await run({
    ...tx,
    record(...more) {
      events.push(...more)
      tx.record(...more)
    },
  })
  for (const module of modules) await module.onPastDays?.(tx, [...new Set(days)], events)
  return result
}
