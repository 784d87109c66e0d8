// Asks for confirmation before a second personnel file is created for the same person, and links to the old file of
// someone returning to service.
import {type Ability, can, canSome, type Deps, type Reader, type Translate, type Tx} from '#core'
import type {Message, Problem} from '#lib'
import {addDays, type Day, fullName} from '#thai'
import {datedChangeSchema, type OfficialFormBody, type ParsedOfficialForm} from '../official/change/index.ts'
import {loadDatedRowsInForce} from '../official/moment/moment.store.ts'
import {officialPath} from '../official/official.ts'
import {loadOfficialsByBlindIndex} from '../official/official-batch.store.ts'
import {nationalIdIndex, type OfficialRow} from '../official/official-row.ts'
import {isNotAppointed, leftServiceStatus, resolveOfficialStatus} from '../official/official-status.ts'
import {
  appendUnusualValuesConfirmation,
  areUnusualValuesConfirmed,
  findUnusualOfficialValues,
} from '../official/unusual.ts'
import {newOrderForOfficialPath} from '../order/order.ts'
import {findFilesByNameAndBirthDate, type NameAndBirthDate} from './duplicate.store.ts'

/** The identifying values entered in an official's form. A value that could not be parsed is undefined. */
type EnteredIdentity = Partial<NameAndBirthDate> & {nationalId?: string | null}

async function namesakes(db: Reader, {firstName, surname, birthDate}: EnteredIdentity): Promise<OfficialRow[]> {
  if (!firstName || !surname || !birthDate) return []
  return [...(await findFilesByNameAndBirthDate(db, [{firstName, surname, birthDate}])).values()].flat()
}

/**
 * Builds the warning that a file with the same name and birth date exists. If the user may not read that file, only its
 * existence is revealed, as with a duplicate national ID.
 */
export function buildPossibleDuplicateWarning(ability: Ability, rows: readonly OfficialRow[]): Message {
  const seen = rows.find((row) => can(ability, 'read', 'Official', row))
  return {
    key: `duplicate.namesake.${seen ? (seen.status === leftServiceStatus && !isNotAppointed(seen) ? 'left' : 'seen') : 'unseen'}`,
  }
}

/**
 * Lists the confirmation prompts for an official's form: unusual values and, if the national ID is valid, a namesake.
 * `row` is the file being corrected; an unchanged name and birth date are not questioned again.
 */
export async function listOfficialFormConfirmations(
  tx: Pick<Tx, 'ability' | 'today'> & {db: Reader},
  body: OfficialFormBody,
  values: ParsedOfficialForm,
  row: OfficialRow | null,
  problems: Problem[],
) {
  if (areUnusualValuesConfirmed(body)) return []
  const isSamePerson = (['firstName', 'surname', 'birthDate'] as const).every((field) => values[field] === row?.[field])
  const found = isSamePerson || problems.some(({field}) => field === 'nationalId') ? [] : await namesakes(tx.db, values)
  const isNew = found.length > 0 && !found.some(({id}) => id === row?.id)
  const namesake = isNew ? [{field: 'surname', message: buildPossibleDuplicateWarning(tx.ability, found)}] : []
  const before = row && (values.salary === row.salary ? row : await withSalaryBeforeChange(tx.db, row, body))
  return appendUnusualValuesConfirmation([...findUnusualOfficialValues(before, values, tx.today), ...namesake])
}

/**
 * Returns the official with the salary valid on the day before the entered salary change, which is the right basis for
 * comparison and may differ from today's salary.
 */
async function withSalaryBeforeChange(db: Reader, row: OfficialRow, body: OfficialFormBody): Promise<OfficialRow> {
  const {salaryManner, salarySince} = datedChangeSchema.safeParse({...body}).data ?? {}
  if (salaryManner !== 'change' || !salarySince) return row
  const previous = (await loadDatedRowsInForce(db, 'officialSalary', [row.id], addDays(salarySince, -1))).get(row.id)
  return typeof previous?.salary === 'number' ? {...row, salary: previous.salary} : row
}

/**
 * Returns the link that starts a reinstatement (บรรจุกลับ) or transfer-in order for an official who left before
 * retirement, or null if that is not possible.
 */
export const returnToServicePath = (ability: Ability, row: OfficialRow, today: Day): string | null =>
  row.status === leftServiceStatus &&
  (row.retiresOn === null || row.retiresOn > today) &&
  canSome(ability, 'draft', 'Order') &&
  can(ability, 'correct', 'Official', row)
    ? row.isElsewhere
      ? newOrderForOfficialPath('move-in', row.id, 'recorded')
      : newOrderForOfficialPath('instate', row.id)
    : null

/** Names the order that `returnToServicePath` starts, as the last part of a message key. */
export const returnToServiceKind = (row: OfficialRow) =>
  isNotAppointed(row) ? 'appoint' : row.isElsewhere ? 'moveIn' : 'reinstate'

/** Builds the notice above a rejected new-official form, listing existing files that may belong to the same person. */
export async function buildExistingFilesNotice(
  {db, keys, clock}: Deps,
  ability: Ability,
  input: EnteredIdentity,
  t: Translate,
) {
  const indexes = input.nationalId ? [nationalIdIndex(keys, input.nationalId)] : []
  const [own] = (await loadOfficialsByBlindIndex(db, indexes)).values()
  const rows = (own ? [own] : await namesakes(db, input)).filter((row) => can(ability, 'read', 'Official', row))
  if (rows.length === 0) return null
  const items = rows.flatMap((row) => {
    const name = fullName(row)
    const back = returnToServicePath(ability, row, clock.today())
    return [
      {text: t('duplicate.known.open', {name, status: resolveOfficialStatus(row)}), href: officialPath(row.id)},
      ...(back ? [{text: t(`duplicate.known.${returnToServiceKind(row)}`, {name}), href: back}] : []),
    ]
  })
  const text = t(
    rows.some((row) => row.status === leftServiceStatus && !isNotAppointed(row))
      ? 'duplicate.known.left'
      : 'duplicate.known.serving',
  )
  return {tone: 'attention', title: t('duplicate.known.title'), text, items}
}
