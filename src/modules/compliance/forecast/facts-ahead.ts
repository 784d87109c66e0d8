// Facts change without anybody writing: a transfer takes effect, a term ends, a fiscal year begins.
import type {RuleRecord, RuleSubject, TurningDay} from '#core/rules'
import {addDays, type Day, daysBetween} from '#thai'
import {type Check, factsFor} from '../check-steps.ts'

type Which = Parameters<RuleSubject['facts']>[1]

/** A record from a day until its next span; undefined while it is not judged. */
export type Span = {from: Day; record: RuleRecord | undefined}

type Reading = {day: Day; records: Map<string, RuleRecord>}

const textOf = ({records}: Reading, id: string) => JSON.stringify(records.get(id))

/**
 * The spans of some records from the day of the check on. It reads the first and the last day, and finds the days of
 * change by halving, for those records that differ or have a turning day in between.
 * `through`: the last id of this batch, null if no other follows.
 */
export async function factsAhead(
  check: Check,
  ruleSubject: RuleSubject,
  which: Which,
  until: Day,
  turns: TurningDay[],
) {
  const {deps, asOf, on} = check
  async function read(day: Day, some: Which): Promise<Reading> {
    const records = await factsFor({deps, asOf: day, on: day === asOf ? on : day}, deps, ruleSubject, some)
    return {day, records: new Map(records.map((record) => [record.id, record]))}
  }
  const first = await read(asOf, which)
  const later: Reading[] = []
  if (ruleSubject.changesBack)
    for (let day = addDays(asOf, 1); day < until; day = addDays(day, 1)) later.push(await read(day, which))
  later.push(await read(until, which))
  const idLists = [first, ...later].map(({records}) => [...records.keys()])
  const [through = null] = idLists
    .flatMap((ids) => ('limit' in which && ids.length >= which.limit ? ids.slice(-1) : []))
    .sort()
  const isInBatch = (id: string) =>
    'ids' in which ? which.ids.includes(id) : id > (which.after ?? '') && (through === null || id <= through)
  const ownTurns = turns.filter(({id, day}) => day <= until && (id === null || isInBatch(id)))
  // a record that is judged only in between is known by its turning days alone
  const ids = [...new Set([...idLists.flat(), ...ownTurns.flatMap(({id}) => id ?? [])])].filter(isInBatch)
  const spans = new Map<string, Span[]>(ids.map((id) => [id, [{from: asOf, record: first.records.get(id)}]]))

  async function findChanges(among: string[], early: Reading, late: Reading): Promise<void> {
    const differs = (id: string) => textOf(early, id) !== textOf(late, id)
    const days = daysBetween(early.day, late.day)
    if (days <= 1) {
      for (const id of among.filter(differs)) spans.get(id)?.push({from: late.day, record: late.records.get(id)})
      return
    }
    const turning = new Set(ownTurns.filter(({day}) => early.day < day && day <= late.day).map(({id}) => id))
    const open = among.filter((id) => turning.has(null) || turning.has(id) || differs(id))
    if (open.length === 0) return
    const middle = await read(addDays(early.day, Math.floor(days / 2)), {ids: open})
    await findChanges(open, early, middle)
    await findChanges(open, middle, late)
  }
  for (const [at, late] of later.entries()) await findChanges(ids, later[at - 1] ?? first, late)
  return {spans: [...spans.values()], through}
}
