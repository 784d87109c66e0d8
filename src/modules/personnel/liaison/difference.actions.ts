// Resolves differences between the register and DPIS or SEIS: either the personnel file is corrected, or the register's
// value is marked for manual entry in the other system.
import {type Tx, translator} from '#core'
import {
  conflict,
  decryptFieldText,
  invalid,
  invalidField,
  type Keys,
  orNotFound,
  type Problem,
  Refusal,
  readJson,
} from '#lib'
import {type Day, formatBaht} from '#thai'
import {type RowSelection, requireSelectedRows} from '#web'
import {withDerivedEducationLabel} from '../entry/education.ts'
import {recordNameChanges} from '../entry/name-change.actions.ts'
import {officialNameParts} from '../entry/name-history.ts'
import {type OfficialFormBody, toOfficialFormValues} from '../official/change/index.ts'
import {correctOfficial, createOfficial} from '../official/official.actions.ts'
import {findOfficialByNationalId} from '../official/official-batch.store.ts'
import {
  fieldsByOfficialHistoryKind,
  loggedOfficialFields,
  officialHistoryKinds,
} from '../official/official-correction.ts'
import {findVisibleOfficial, lockVisibleOfficial} from '../official/official-file.store.ts'
import {atWorkStatus, leftServiceStatus} from '../official/official-status.ts'
import {unusualConfirmationField} from '../official/unusual.ts'
import {loadUnitDirectoryOnDate, type UnitDirectory} from '../unit/unit-directory.ts'
import {differenceEncryptionPurpose} from './comparison.actions.ts'
import {type DifferenceFilter, selectDifferences, updateDifferenceStates} from './comparison.store.ts'
import {type ComparedValues, isComparedField, matchesExternalValue, readComparedRegisterValue} from './comparison.ts'
import {comparisons} from './liaison.ts'
import type {ComparisonDifference} from './tables.ts'

type Decision = {
  right: 'ours' | 'theirs'
  since: Day | null
  isCorrection?: boolean
  [unusualConfirmationField]?: boolean
  ticks: RowSelection
}

/** The maximum number of personnel files corrected in one request. Larger corrections should use an import. */
const maxCorrectedFiles = 200

/**
 * Resolves the selected differences between the personnel register and an external system's export, by recording which
 * side is right. Either all are resolved or none. Users cannot resolve differences about themselves. `input.since` is
 * the date on which name, position, pay or status changed. It is required unless `input.isCorrection` says that the old value
 * was a mistake.
 * @returns the number of differences decided
 * @throws Refusal `not-found`, `conflict` or `invalid`
 */
export async function decideDifferences(tx: Tx, keys: Keys, id: string, about: string | null, input: Decision) {
  const comparison = await comparisons.lockForUpdate(tx, id, 'edit', null)
  const which: DifferenceFilter = {comparisonId: id, state: 'open', ...(about && {about})}
  const open = await selectDifferences(tx.db, tx.ability, which).execute()
  const others = open.filter(({officialId}) => officialId === null || officialId !== tx.actor.officialId)
  const rows = requireSelectedRows(others, input.ticks)
  if (input.right === 'theirs') await applyExportValues(tx, keys, rows, input, comparison)
  await changeDifferenceStates(tx, rows, input.right === 'theirs' ? 'corrected' : 'toKey')
  return rows.length
}

/**
 * Marks the selected differences as fixed in the external personnel system (DPIS or SEIS). If `from` is 'keyed', they
 * are already marked, and the mark is removed instead.
 * @returns the number of differences changed
 * @throws Refusal `conflict`
 */
export async function toggleDifferencesEnteredExternally(
  tx: Tx,
  from: 'toKey' | 'keyed',
  ticks: RowSelection,
): Promise<number> {
  const rows = requireSelectedRows(await selectDifferences(tx.db, tx.ability, {state: from}).execute(), ticks)
  await changeDifferenceStates(tx, rows, from === 'toKey' ? 'keyed' : 'toKey')
  return rows.length
}

async function changeDifferenceStates(
  tx: Tx,
  rows: ComparisonDifference[],
  state: ComparisonDifference['state'],
): Promise<void> {
  if ((await updateDifferenceStates(tx, rows, state)) !== rows.length) throw conflict('list.tickChanged')
  for (const {comparisonId: id, unitId, name, about, state: was} of rows)
    comparisons.tell(tx, {id, unitId}, 'settled', {before: {state: was}, after: {name, about, state}})
}

const datedFields: readonly string[] = [...Object.values(fieldsByOfficialHistoryKind).flat(), ...officialNameParts]

const replacesDatedValue = ({about, ours}: ComparisonDifference): boolean =>
  Boolean(ours) && about !== 'positionSince' && datedFields.includes(about)

type Source = {system: string; fileName: string}

async function applyExportValues(
  tx: Tx,
  keys: Keys,
  rows: ComparisonDifference[],
  decision: Decision,
  {system, fileName}: Source,
) {
  const {since} = decision
  const confirming = {[unusualConfirmationField]: String(decision[unusualConfirmationField])}
  const people = [...Map.groupBy(rows, (row) => row.officialId ?? row.id).values()]
  if (people.length > maxCorrectedFiles)
    throw invalidField('right', 'comparison.problem.tooMany', {most: maxCorrectedFiles})
  if (since === null && rows.some(({about}) => about === 'onlyHere'))
    throw invalidField('since', 'comparison.problem.leftOn')
  if (since !== null && decision.isCorrection) throw invalidField('since', 'comparison.problem.changeOrCorrection')
  if (since !== null && since > tx.today && rows.some(({about}) => officialNameParts.some((part) => part === about)))
    throw invalidField('since', 'comparison.problem.nameAhead')
  if (since === null && !decision.isCorrection && rows.some(replacesDatedValue))
    throw invalidField('since', 'comparison.problem.changeOrCorrection')
  const how = {
    since,
    confirming,
    reason: translator('th')('comparison.reason', {system, fileName}),
    units: await loadUnitDirectoryOnDate(tx.db),
  }
  const problems: Problem[] = []
  let question: Problem | undefined
  for (const some of people) {
    const [first] = some as [ComparisonDifference]
    try {
      await (first.about === 'onlyThere'
        ? addOfficialFromExport(tx, keys, first, confirming)
        : correctOfficialFromExport(tx, keys, some, how))
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      problems.push(...describeRefusal(first, error))
      question ??= error.problems.find(({field}) => field === unusualConfirmationField)
    }
  }
  if (problems.length > 0) throw invalid(question ? [...problems, question] : problems)
}

/**
 * Converts the errors from saving an official's personnel file into messages for the comparison page. Each message
 * names the official.
 */
function describeRefusal({name, about}: ComparisonDifference, {problems, reason: message}: Refusal): Problem[] {
  const own = problems.filter(({field}) => field !== unusualConfirmationField)
  const all = (own.length > 0 ? own : [{field: '', message}]).map(({field, message}) => {
    const isNamed = field === 'nationalId' || loggedOfficialFields.some((each) => each === field)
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
function toFormBody({positionLevel, salary, ...values}: ComparedValues): OfficialFormBody {
  const [positionType = '', level = ''] = (positionLevel ?? '').split(' ')
  return {
    ...values,
    ...(positionLevel !== undefined && {positionType, positionLevel: level}),
    ...(salary !== undefined && {salary: salary && formatBaht(Number(salary))}),
  }
}

async function addOfficialFromExport(
  tx: Tx,
  keys: Keys,
  {personSealed}: ComparisonDifference,
  confirming: OfficialFormBody,
): Promise<void> {
  const values = decryptPerson(keys, personSealed ?? '')
  const known = await findOfficialByNationalId(tx.db, keys, values.nationalId)
  if (known && (await findVisibleOfficial(tx.db, tx.ability, known.id))) return
  await createOfficial(tx, keys, {status: atWorkStatus, ...toFormBody(values), ...confirming})
}

function decryptPerson(keys: Keys, sealed: string): ComparedValues & {nationalId: string} {
  try {
    return readJson<ComparedValues & {nationalId: string}>(decryptFieldText(keys, differenceEncryptionPurpose, sealed))
  } catch {
    throw conflict('official.reveal.unreadable')
  }
}

type CorrectionOptions = {since: Day | null; confirming: OfficialFormBody; reason: string; units: UnitDirectory}

async function correctOfficialFromExport(
  tx: Tx,
  keys: Keys,
  some: ComparisonDifference[],
  {since, confirming, reason, units}: CorrectionOptions,
): Promise<void> {
  const stored = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, some[0]?.officialId ?? ''))
  const [row = stored] = await withDerivedEducationLabel(tx.db, [stored])
  const values: ComparedValues = {}
  for (const {about, ours, theirs} of some) {
    if (!isComparedField(about)) Object.assign(values, row.status !== leftServiceStatus && {status: leftServiceStatus})
    else if (matchesExternalValue(about, readComparedRegisterValue(row, about), theirs ?? '', units)) continue
    else if (readComparedRegisterValue(row, about) !== ours) throw conflict('comparison.problem.changedSince')
    else values[about] = theirs ?? ''
  }
  if (Object.keys(values).length === 0) return
  const body: OfficialFormBody = {
    ...(toOfficialFormValues(row, 'th') as OfficialFormBody),
    ...toFormBody(values),
    version: String(row.version),
    reason,
  }
  for (const kind of officialHistoryKinds.filter((each) =>
    fieldsByOfficialHistoryKind[each].some((field) => field in values),
  ))
    Object.assign(body, {[`${kind}Manner`]: since ? 'change' : 'correction', [`${kind}Since`]: since ?? ''})
  await correctOfficial(tx, keys, row.id, {...body, ...confirming})
  if (since === null) return
  const corrected = orNotFound(await lockVisibleOfficial(tx.db, tx.ability, row.id))
  await recordNameChanges(tx, [{row, values: corrected}], since)
}
