// Resolves differences between the register and DPIS or SEIS: either the personnel file is corrected, or the register's
// value is marked for manual entry in the other system. Also tracks the manual entry of orders.
import {insertMany, type Reader, type Tx, translator} from '#core'
import {
  conflict,
  idsOf,
  invalid,
  invalidField,
  type Keys,
  orNotFound,
  type Problem,
  Refusal,
  readJson,
  unseal,
} from '#lib'
import {type Day, formatBaht} from '#thai'
import {type Ticks, tickedAmong} from '#web'
import {withEducation} from '../entry/education.ts'
import {type Body, storedValues} from '../official/change/index.ts'
import {correctOfficial, createOfficial} from '../official/official.actions.ts'
import {officialOf} from '../official/official-batch.store.ts'
import {datedKinds, fieldsOfKind, loggedFields} from '../official/official-correction.ts'
import {lockVisibleOfficial, visibleOfficial} from '../official/official-file.store.ts'
import {atWork, leftService} from '../official/official-status.ts'
import {confirmation} from '../official/unusual.ts'
import {linesOf, orders} from '../order/order.store.ts'
import {givesPower} from '../order/order.ts'
import type {OrderLineTable, OrderTable} from '../order/tables.ts'
import {type Directory, directoryOn} from '../unit/unit-directory.ts'
import {sealedPerson} from './comparison.actions.ts'
import {differencesFor, settle, type Which} from './comparison.store.ts'
import {agrees, isCompared, oursOf, type Values} from './comparison.ts'
import {dropKeyed, keyedLinesOf, ordersToKey} from './keying.store.ts'
import {comparisons} from './liaison.ts'
import type {Difference, KeyedLine} from './tables.ts'

type Decision = {right: 'ours' | 'theirs'; since: Day | null; [confirmation]?: boolean; ticks: Ticks}

/** The maximum number of personnel files corrected in one request. Larger corrections should use an import. */
const mostCorrected = 200

/**
 * Decides the selected differences in favour of the register or the export, all or none. Users cannot decide
 * differences about themselves. `input.since` is the date on which position, pay or status changed; without it, the
 * change is a correction of a mistake.
 * @returns the number of differences decided
 * @throws Refusal `not-found`, `conflict` or `invalid`
 */
export async function decide(tx: Tx, keys: Keys, id: string, about: string | null, input: Decision) {
  const comparison = await comparisons.lockForUpdate(tx, id, 'edit', null)
  const which: Which = {comparisonId: id, state: 'open', ...(about && {about})}
  const open = await differencesFor(tx.db, tx.ability, which).execute()
  const others = open.filter(({officialId}) => officialId === null || officialId !== tx.actor.officialId)
  const rows = tickedAmong(others, input.ticks)
  if (input.right === 'theirs') await takeTheirs(tx, keys, rows, input, comparison)
  await move(tx, rows, input.right === 'theirs' ? 'corrected' : 'toKey')
  return rows.length
}

/**
 * Marks the selected differences as entered in DPIS or SEIS, or removes that mark if `from` is 'keyed'.
 * @returns the number of differences changed
 * @throws Refusal `conflict`
 */
export async function keyDifferences(tx: Tx, from: 'toKey' | 'keyed', ticks: Ticks): Promise<number> {
  const rows = tickedAmong(await differencesFor(tx.db, tx.ability, {state: from}).execute(), ticks)
  await move(tx, rows, from === 'toKey' ? 'keyed' : 'toKey')
  return rows.length
}

async function move(tx: Tx, rows: Difference[], state: Difference['state']): Promise<void> {
  if ((await settle(tx, rows, state)) !== rows.length) throw conflict('list.tickChanged')
  for (const {comparisonId: id, unitId, name, about, state: was} of rows)
    comparisons.tell(tx, {id, unitId}, 'settled', {before: {state: was}, after: {name, about, state}})
}

type Source = {system: string; fileName: string}

async function takeTheirs(tx: Tx, keys: Keys, rows: Difference[], decision: Decision, {system, fileName}: Source) {
  const {since} = decision
  const confirming = {[confirmation]: String(decision[confirmation])}
  const people = [...Map.groupBy(rows, (row) => row.officialId ?? row.id).values()]
  if (people.length > mostCorrected) throw invalidField('right', 'comparison.problem.tooMany', {most: mostCorrected})
  if (since === null && rows.some(({about}) => about === 'onlyHere'))
    throw invalidField('since', 'comparison.problem.leftOn')
  const how = {
    since,
    confirming,
    reason: translator('th')('comparison.reason', {system, fileName}),
    units: await directoryOn(tx.db),
  }
  const problems: Problem[] = []
  let question: Problem | undefined
  for (const some of people) {
    const [first] = some as [Difference]
    try {
      await (first.about === 'onlyThere' ? add(tx, keys, first, confirming) : correct(tx, keys, some, how))
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      problems.push(...problemsOf(first, error))
      question ??= error.problems.find(({field}) => field === confirmation)
    }
  }
  if (problems.length > 0) throw invalid(question ? [...problems, question] : problems)
}

/** Converts a refusal from the official's form into problems that name the person. */
function problemsOf({name, about}: Difference, {problems, reason: message}: Refusal): Problem[] {
  const own = problems.filter(({field}) => field !== confirmation)
  const all = (own.length > 0 ? own : [{field: '', message}]).map(({field, message}) => {
    const isNamed = field === 'nationalId' || loggedFields.some((each) => each === field)
    const key = isNamed ? 'comparison.problem.ofField' : 'comparison.problem.ofPerson'
    // The comparison page has no input for a required value, so report that the export lacks it.
    const isLacking = ['form.required', 'form.choiceRequired'].includes(message.key) && isNamed
    const problem = isLacking ? 'comparison.problem.notInFile' : message.key
    return {field: '', message: {key, values: {...message.values, who: name, what: field, problem}}}
  })
  return about === 'onlyThere'
    ? [...all, {field: '', message: {key: 'comparison.problem.addByHand', values: {name}}}]
    : all
}

/** Converts compared values to the request body that the official's form would submit. */
function typed({positionLevel, salary, ...values}: Values): Body {
  const [positionType = '', level = ''] = (positionLevel ?? '').split(' ')
  return {
    ...values,
    ...(positionLevel !== undefined && {positionType, positionLevel: level}),
    ...(salary !== undefined && {salary: salary && formatBaht(Number(salary))}),
  }
}

async function add(tx: Tx, keys: Keys, {personSealed}: Difference, confirming: Body): Promise<void> {
  const values = personIn(keys, personSealed ?? '')
  const known = await officialOf(tx.db, keys, values.nationalId)
  if (known && (await visibleOfficial(tx.db, tx.ability, known.id))) return
  await createOfficial(tx, keys, {status: atWork, ...typed(values), ...confirming})
}

function personIn(keys: Keys, sealed: string): Values & {nationalId: string} {
  try {
    return readJson<Values & {nationalId: string}>(unseal(keys, sealedPerson, sealed))
  } catch {
    throw conflict('official.reveal.unreadable')
  }
}

type How = {since: Day | null; confirming: Body; reason: string; units: Directory}

async function correct(tx: Tx, keys: Keys, some: Difference[], {since, confirming, reason, units}: How): Promise<void> {
  const stored = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, some[0]?.officialId ?? ''))
  const [row = stored] = await withEducation(tx.db, [stored])
  const values: Values = {}
  for (const {about, ours, theirs} of some) {
    if (!isCompared(about)) Object.assign(values, row.status !== leftService && {status: leftService})
    else if (agrees(about, oursOf(row, about), theirs ?? '', units)) continue
    else if (oursOf(row, about) !== ours) throw conflict('comparison.problem.changedSince')
    else values[about] = theirs ?? ''
  }
  if (Object.keys(values).length === 0) return
  const body: Body = {...(storedValues(row, 'th') as Body), ...typed(values), version: String(row.version), reason}
  for (const kind of datedKinds.filter((each) => fieldsOfKind[each].some((field) => field in values)))
    Object.assign(body, {[`${kind}Manner`]: since ? 'change' : 'correction', [`${kind}Since`]: since ?? ''})
  await correctOfficial(tx, keys, row.id, {...body, ...confirming})
}

/**
 * An order entry to be entered in DPIS or SEIS. `line` is null if the entry was already entered there and must now be
 * removed.
 */
type ToKey = {id: string; officialId: string; line: OrderLineTable | null; tick: KeyedLine | null}

export async function keyingOf(db: Reader, order: OrderTable): Promise<Record<'toKey' | 'keyed', ToKey[]>> {
  const ticks = new Map((await keyedLinesOf(db, order.id)).map((tick) => [tick.id, tick]))
  const lines = (await linesOf(db, order.id)).filter(
    ({id, action}) => !givesPower(action) && (order.state === 'applied' || ticks.get(id)?.stale === 0),
  )
  const standing = new Set(idsOf(lines))
  const all: ToKey[] = [
    ...lines.map((line) => ({id: line.id, officialId: line.officialId, line, tick: ticks.get(line.id) ?? null})),
    ...[...ticks.values()].flatMap((tick) => (standing.has(tick.id) ? [] : {...tick, line: null, tick})),
  ]
  return {toKey: all.filter(({tick}) => tick?.stale !== 0), keyed: all.filter(({tick}) => tick?.stale === 0)}
}

/**
 * Marks entries of an order as entered in DPIS or SEIS, or removes that mark if `from` is 'keyed'. Without `ticks`,
 * applies to all entries.
 * @returns the number of entries changed
 */
export async function keyLines(tx: Tx, id: string, from: 'toKey' | 'keyed', ticks?: Ticks): Promise<number> {
  const order = await orders.lockForUpdate(tx, id, 'draft', null)
  const listed = (await keyingOf(tx.db, order))[from]
  const rows = ticks ? tickedAmong(listed, ticks) : listed
  if (rows.length === 0) throw conflict('list.tickChanged')
  await dropKeyed(
    tx.db,
    rows.flatMap(({tick}) => tick?.id ?? []),
  )
  const tick = {orderId: id, stale: 0, keyedOn: tx.today, keyedByName: tx.actor.name}
  const keyed = from === 'toKey' ? rows.filter(({line}) => line !== null) : []
  await insertMany(
    tx.db,
    'keyedLine',
    keyed.map(({id, officialId}) => ({id, officialId, ...tick})),
  )
  orders.tell(tx, order, from === 'toKey' ? 'keyed' : 'unkeyed', {after: {lines: rows.length}})
  return rows.length
}

/**
 * Marks all entries of the selected orders as entered in DPIS or SEIS.
 * @returns the number of entries marked
 * @throws Refusal `conflict`
 */
export async function keyOrders(tx: Tx, ticks: Ticks): Promise<number> {
  let count = 0
  for (const {id} of tickedAmong(await ordersToKey(tx.db, tx.ability), ticks)) count += await keyLines(tx, id, 'toKey')
  return count
}
