// Asks back before a second file is made for one person, and offers somebody who returns his old one.
import {type Ability, can, canSome, type Deps, type Reader, type Translate, type Tx} from '#core'
import type {Message, Problem} from '#lib'
import {addDays, type Day, fullName} from '#thai'
import {type Body, changeSchema, type FormRead} from '../official/change/index.ts'
import {holdingOn} from '../official/moment/moment.store.ts'
import {officialPath} from '../official/official.ts'
import {officialsByIndex} from '../official/official-batch.store.ts'
import {nationalIdIndex, type OfficialRow} from '../official/official-row.ts'
import {leftService, statusOf} from '../official/official-status.ts'
import {askBack, isByPerson, isConfirmed, unusualValues} from '../official/unusual.ts'
import {startPath} from '../order/order.ts'
import {namesakesOf, type Person} from './duplicate.store.ts'

/** The values of a form, in which one that could not be read is undefined. */
type Typed = Partial<Person> & {nationalId?: string | null}

async function namesakes(db: Reader, {firstName, surname, birthDate}: Typed): Promise<OfficialRow[]> {
  if (!firstName || !surname || !birthDate) return []
  return [...(await namesakesOf(db, [{firstName, surname, birthDate}])).values()].flat()
}

/** Of a file that the writer may not read he learns that it exists, as of a national id that is taken. */
export function namesakeMessage(ability: Ability, rows: readonly OfficialRow[]): Message {
  const seen = rows.find((row) => can(ability, 'read', 'Official', row))
  return {key: `duplicate.namesake.${seen ? (seen.status === leftService ? 'left' : 'seen') : 'unseen'}`}
}

/**
 * What the form of an official asks back: unusual values, and a namesake once the national id has no problem. `row` is
 * the file that it corrects: a name and birthday that stay are not asked about again.
 */
export async function formQuestions(
  tx: Tx,
  body: Body,
  values: FormRead,
  row: OfficialRow | null,
  problems: Problem[],
) {
  if (isConfirmed(body)) return []
  // programs that add officials were never asked, and cannot answer
  const isAsked = isByPerson(body) && !problems.some(({field}) => field === 'nationalId')
  const found = isAsked ? await namesakes(tx.db, values) : []
  const isNew = found.length > 0 && !found.some(({id}) => id === row?.id)
  const namesake = isNew ? [{field: 'surname', message: namesakeMessage(tx.ability, found)}] : []
  const before = row && (values.salary === row.salary ? row : await withSalaryOfEve(tx.db, row, body))
  return askBack([...unusualValues(before, values, tx.today, isByPerson(body)), ...namesake])
}

/** A salary from a day on follows the one that held on its eve, which need not be today's. */
async function withSalaryOfEve(db: Reader, row: OfficialRow, body: Body): Promise<OfficialRow> {
  const {salaryManner, salarySince} = changeSchema.safeParse({...body}).data ?? {}
  if (salaryManner !== 'change' || !salarySince) return row
  const eve = (await holdingOn(db, 'officialSalary', [row.id], addDays(salarySince, -1))).get(row.id)
  return typeof eve?.salary === 'number' ? {...row, salary: eve.salary} : row
}

/** The link to an order บรรจุกลับ or of a move in, for somebody who has left before his retirement. */
export const returnPath = (ability: Ability, row: OfficialRow, today: Day): string | null =>
  row.status === leftService &&
  (row.retiresOn === null || row.retiresOn > today) &&
  canSome(ability, 'draft', 'Order') &&
  can(ability, 'correct', 'Official', row)
    ? row.isElsewhere
      ? startPath('move-in', row.id, 'recorded')
      : startPath('instate', row.id)
    : null

/** The notice over a form for a new official that came back: the files that may be his already. */
export async function knownFilesNotice({db, keys, clock}: Deps, ability: Ability, typed: Typed, t: Translate) {
  const indexes = typed.nationalId ? [nationalIdIndex(keys, typed.nationalId)] : []
  const [own] = (await officialsByIndex(db, indexes)).values()
  const rows = (own ? [own] : await namesakes(db, typed)).filter((row) => can(ability, 'read', 'Official', row))
  if (rows.length === 0) return null
  const items = rows.flatMap((row) => {
    const name = fullName(row)
    const back = returnPath(ability, row, clock.today())
    return [
      {text: t('duplicate.known.open', {name, status: statusOf(row)}), href: officialPath(row.id)},
      ...(back
        ? [{text: t(row.isElsewhere ? 'duplicate.known.moveIn' : 'duplicate.known.reinstate', {name}), href: back}]
        : []),
    ]
  })
  const text = t(rows.some(({status}) => status === leftService) ? 'duplicate.known.left' : 'duplicate.known.serving')
  return {tone: 'attention', title: t('duplicate.known.title'), text, items}
}
