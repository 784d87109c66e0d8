import {z} from 'zod'
import {attachAll} from '../../platform/files/index.ts'
import type {Upload} from '../../platform/http/context.ts'
import {optionalThaiDate, requiredText, thaiDate} from '../../platform/http/fields.ts'
import {forbidden, invalid, type Problem} from '../../platform/refusal.ts'
import {numberKey} from '../../platform/thai/digits.ts'
import type {Work} from '../../platform/work.ts'
import {version} from '../order/order.ts'
import {lockProvince, provinceOfUnit} from '../unit/unit.store.ts'
import {keptUnits} from '../workbook/office.ts'
import {letters} from './liaison.ts'
import type {Letter} from './tables.ts'

export const letterInput = z.object({
  number: requiredText(100),
  title: requiredText(240),
  datedOn: thaiDate(),
  dueOn: optionalThaiDate(),
  version,
})

export const answerInput = z.object({
  answeredOn: thaiDate(),
  answerer: requiredText(200),
  answer: requiredText(2000),
  version,
})

function refuse(...checks: [wrong: boolean, field: string, why: string][]): void {
  const problems: Problem[] = checks.flatMap(([wrong, field, why]) =>
    wrong ? {field, message: {key: `commissionLetter.problem.${why}`}} : [],
  )
  if (problems.length > 0) throw invalid(problems)
}

/** Without `id` it is a new one. @returns its id @throws Refusal not-found, forbidden, conflict, invalid */
export async function keepLetter(
  work: Work,
  id: string | null,
  {version, ...given}: z.output<typeof letterInput>,
  uploads: readonly Upload[] = [],
): Promise<string> {
  const row = id === null ? null : await letters.held(work, id, 'keep', version)
  const [kept] = keptUnits(work.actor)
  if (!kept) throw forbidden()
  const unitId = row?.unitId ?? (await provinceOfUnit(work.db, kept))
  // of two who enter one letter, the second has to find the first
  await lockProvince(work.db, unitId)
  const ofDay = letters.all(work.db, work.ability).where((where) => where.and({unitId, datedOn: given.datedOn}))
  const isSame = (other: Letter) => other.id !== id && numberKey(other.number) === numberKey(given.number)
  refuse(
    [(await ofDay.execute()).some(isSame), 'number', 'there'],
    [given.datedOn > work.today, 'datedOn', 'notYet'],
    [given.datedOn > (row?.answeredOn ?? given.datedOn), 'datedOn', 'afterAnswer'],
    [given.dueOn !== null && given.dueOn < given.datedOn, 'dueOn', 'beforeLetter'],
  )
  if (row) await letters.change(work, row, given)
  const subjectId = row?.id ?? (await letters.add(work, 'keep', {...given, unitId}))
  await attachAll(work, uploads, {subject: 'CommissionLetter', subjectId, unitId})
  return subjectId
}

/** Records the answer, or corrects what was recorded of it. @throws Refusal not-found, forbidden, conflict, invalid */
export async function answerLetter(
  work: Work,
  id: string,
  {version, ...given}: z.output<typeof answerInput>,
  uploads: readonly Upload[] = [],
): Promise<string> {
  const row = await letters.held(work, id, 'keep', version)
  refuse(
    [given.answeredOn > work.today, 'answeredOn', 'notYet'],
    [given.answeredOn < row.datedOn, 'answeredOn', 'beforeLetter'],
  )
  await letters.change(work, row, given, 'answered')
  await attachAll(work, uploads, {subject: 'CommissionLetter', subjectId: id, unitId: row.unitId})
  return id
}
