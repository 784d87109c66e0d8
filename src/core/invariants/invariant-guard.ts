// Checks the invariants of the records that a transaction has touched, and refuses only what it has made worse.
//
// The state before a change is needed only if a violation is found after it, which is rare. The transaction is then
// rolled back and run again, and this time it checks the violating records before it changes them.
import {invalid, type Message, Refusal} from '#lib'
import type {Day} from '#thai'
import type {Writer} from '../db/database.ts'
import {isReadAccessEvent, type RecordedEvent} from '../trail/event.ts'
import {findViolations, storeViolations} from './invariant.store.ts'
import {type AnyInvariant, type FoundViolation, listViolationFields, selectWorsened, toProblems} from './invariant.ts'

/** Rolls a transaction back so that it runs again. */
export class RunAgain extends Error {}

/** What earlier runs of a transaction found: at its end, and after each effect that can be held, by the effect's number. */
export type EarlierFindings = {atEnd?: FoundViolation[]; afterEffect: Map<number, FoundViolation[]>}

type GuardOptions = {
  db: Writer
  today: Day
  invariants: readonly AnyInvariant[]
  earlier: EarlierFindings
  /** The names of the submitted form's fields, if a form started the transaction. */
  formFields: ReadonlySet<string> | undefined
  flush(): Promise<void>
}

const listDistinct = <T>(items: T[]): T[] => [...new Map(items.map((each) => [JSON.stringify(each), each])).values()]

export function createInvariantGuard({db, today, invariants, earlier, formFields, flush}: GuardOptions) {
  const events: RecordedEvent[] = []
  let before: FoundViolation[] = []
  let effectCount = 0
  let hasSignedPaper = false

  async function findTouched(from: number, isRevealing = false): Promise<FoundViolation[]> {
    const bySubject = Map.groupBy(events.slice(from), ({subject}) => subject)
    const found: FoundViolation[][] = []
    for (const invariant of invariants) {
      const {record, touchedBy, revealedBy = []} = invariant
      if (isRevealing && revealedBy.length === 0) continue
      const select = (subject: string) =>
        bySubject.get(subject)?.filter(({type}) => revealedBy.includes(type) === isRevealing) ?? []
      const own = select(record).map(({subjectId}) => subjectId)
      const heard = touchedBy?.hears.flatMap(select) ?? []
      const ids = touchedBy && heard.length > 0 ? [...own, ...(await touchedBy.ids(db, heard))] : own
      if (ids.length > 0) found.push(await findViolations(db, invariant, ids, today, true))
    }
    return found.flat()
  }

  async function findAgain(violations: readonly FoundViolation[]): Promise<FoundViolation[]> {
    const found: FoundViolation[][] = []
    for (const invariant of invariants) {
      const ids = violations.filter((each) => each.invariant === invariant.name).map(({id}) => id)
      found.push(await findViolations(db, invariant, ids, today, true))
    }
    return found.flat()
  }

  const findField = (violation: FoundViolation) =>
    listViolationFields(violation).find((name) => formFields?.has(name) ?? true)

  /** A signed paper is recorded despite a violation, unless the person can remove the violation by correcting a field. */
  const isRefused = (violation: FoundViolation) =>
    !violation.asks && (!hasSignedPaper || violation.isDuplicate || findField(violation) !== undefined)

  function refuse(violations: readonly FoundViolation[]): void {
    const problems = toProblems(violations, (each) => findField(each) ?? '')
    const [first, ...others] = problems
    if (problems.some(({field}) => field)) throw invalid(problems)
    if (first) throw new Refusal('conflict', first.message, others)
  }

  return {
    hear(event: RecordedEvent): void {
      if (!isReadAccessEvent(event.type)) events.push(event)
    },

    recordsSignedPaper(): void {
      hasSignedPaper = true
    },

    async checkBefore(): Promise<void> {
      if (earlier.atEnd) before = await findAgain(earlier.atEnd)
    },

    async applyOrHold(effect: () => Promise<unknown>): Promise<Message[]> {
      const number = effectCount++
      const known = earlier.afterEffect.get(number)
      const worse = known ? selectWorsened(known, await findAgain(known)) : []
      if (worse.length > 0) return listDistinct(worse.map(({message}) => message))
      await flush()
      const from = events.length
      await effect()
      if (known) return []
      await flush()
      const found = (await findTouched(from)).filter(({asks, isTolerated}) => !asks && !isTolerated)
      if (found.length === 0) return []
      // The numbers of later effects can change when this one is held.
      for (const later of earlier.afterEffect.keys()) if (later > number) earlier.afterEffect.delete(later)
      earlier.afterEffect.set(number, found)
      throw new RunAgain()
    },

    /**
     * @returns the questions for the person who submitted the form
     * @throws Refusal invalid if a violation has a field, and conflict otherwise; RunAgain
     */
    async checkAfter(): Promise<Message[]> {
      await storeViolations(
        db,
        (await findTouched(0, true)).filter(({asks}) => !asks),
      )
      const touched = await findTouched(0)
      await storeViolations(
        db,
        touched.filter(({isTolerated}) => isTolerated),
      )
      const found = touched.filter(({isTolerated}) => !isTolerated)
      if (found.length === 0) return []
      if (!earlier.atEnd) {
        earlier.atEnd = found
        throw new RunAgain()
      }
      const worse = selectWorsened(found, before)
      refuse(worse.filter(isRefused))
      const tolerated = worse.filter(({asks}) => !asks)
      await storeViolations(db, tolerated)
      const note = tolerated.length > 0 ? [{key: 'invariant.recordedAsSigned'}] : []
      return [...listDistinct(worse.map(({message}) => message)), ...note]
    },
  }
}
