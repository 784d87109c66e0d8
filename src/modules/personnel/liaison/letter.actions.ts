import {z} from 'zod'
import type {Tx} from '#core'
import {forbidden} from '#lib'
import {attachAll} from '#services/files'
import {type Day, numberKey} from '#thai'
import type {Upload} from '#web'
import {optionalThaiDate, problemAt, readForm, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import type {Body} from '../official/change/index.ts'
import {version} from '../order/order.ts'
import {lockProvince, provinceOfUnit} from '../unit/unit.store.ts'
import {editableUnits} from '../workbook/office.ts'
import {letters} from './liaison.ts'
import type {Letter} from './tables.ts'

const wrong = (is: boolean, field: string, why: string) =>
  is ? [problemAt(field, `commissionLetter.problem.${why}`)] : []

const isAfter = (day?: Day | null, other?: Day | null): boolean => Boolean(day && other && day > other)

const letterInput = (row: Letter | null, others: Letter[], today: Day) =>
  withCrossChecks(
    z.object({number: requiredText(100), title: requiredText(240), datedOn: thaiDate(), dueOn: optionalThaiDate()}),
    ({number = '', datedOn, dueOn}) => [
      ...wrong(
        others.some((it) => it.datedOn === datedOn && numberKey(it.number) === numberKey(number)),
        'number',
        'there',
      ),
      ...wrong(isAfter(datedOn, today), 'datedOn', 'notYet'),
      ...wrong(isAfter(datedOn, row?.answeredOn), 'datedOn', 'afterAnswer'),
      ...wrong(isAfter(datedOn, dueOn), 'dueOn', 'beforeLetter'),
    ],
  )

const answerInput = ({datedOn}: Letter, today: Day) =>
  withCrossChecks(
    z.object({answeredOn: thaiDate(), answerer: requiredText(200), answer: requiredText(2000)}),
    ({answeredOn}) => [
      ...wrong(isAfter(answeredOn, today), 'answeredOn', 'notYet'),
      ...wrong(isAfter(datedOn, answeredOn), 'answeredOn', 'beforeLetter'),
    ],
  )

/** Without `id` it is a new one. @returns its id @throws Refusal not-found, forbidden, conflict, invalid */
export async function keepLetter(
  tx: Tx,
  id: string | null,
  body: Body,
  uploads: readonly Upload[] = [],
): Promise<string> {
  const row = id === null ? null : await letters.lockForUpdate(tx, id, 'edit', version.parse(body.version))
  const [kept] = editableUnits(tx.actor)
  if (!kept) throw forbidden()
  const unitId = row?.unitId ?? (await provinceOfUnit(tx.db, kept))
  // of two who enter one letter, the second has to find the first
  await lockProvince(tx.db, unitId)
  const others = await letters
    .all(tx.db, tx.ability)
    .where('unitId', '=', unitId)
    .where('id', '!=', id ?? '')
    .execute()
  const input = readForm(letterInput(row, others, tx.today), body)
  if (row) await letters.change(tx, row, input)
  const subjectId = row?.id ?? (await letters.add(tx, 'edit', {...input, unitId}))
  await attachAll(tx, uploads, {subject: 'CommissionLetter', subjectId, unitId})
  return subjectId
}

/** Records the answer, or corrects what was recorded of it. @throws Refusal not-found, forbidden, conflict, invalid */
export async function answerLetter(tx: Tx, id: string, body: Body, uploads: readonly Upload[] = []): Promise<string> {
  const row = await letters.lockForUpdate(tx, id, 'edit', version.parse(body.version))
  await letters.change(tx, row, readForm(answerInput(row, tx.today), body), 'answered')
  await attachAll(tx, uploads, {subject: 'CommissionLetter', subjectId: id, unitId: row.unitId})
  return id
}
