// Detects backdating in a submitted form: a date before today in a field that says when something was done. Such dates
// are passed to each module's `onPastDays` hook, with the audit events that the form recorded.
import type {Deps, NewEvent, Tx} from '#core'
import {type Day, isDay} from '#thai'
import type {ResolvedFields} from './field-set.ts'

declare module '#core' {
  interface Module {
    /**
     * Called within a form's transaction when the user stated that something was done before today, for example that a
     * letter was sent last week. Receives those dates and the audit events that the form recorded.
     */
    onPastDays?(tx: Tx, days: readonly Day[], events: readonly NewEvent[]): Promise<void>
  }
}

/**
 * Lists the backdated fields of a submitted form, as pairs of field name and date. Only fields that say when something
 * was done (`actDay` fields) are considered.
 */
export const listBackdatedFields = (fields: ResolvedFields, input: object, today: Day): [name: string, day: Day][] =>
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
