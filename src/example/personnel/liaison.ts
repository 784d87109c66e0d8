// Seeds example records of the work with the Office of the Civil Service Commission (OCSC) and its personnel system,
// DPIS. Older orders are marked as entered in DPIS, one DPIS export has been compared, and one OCSC letter awaits an
// answer.

import {type Caller, type Deps, transact} from '#core'
import {newId} from '#lib'
import {leftServiceStatus, tryDecryptNationalId} from '#modules/personnel'
import {createComparisonUploadHandler} from '#modules/personnel/liaison/comparison.actions.ts'
import {listOfficialsToCompare, selectDifferences} from '#modules/personnel/liaison/comparison.store.ts'
import {decideDifferences} from '#modules/personnel/liaison/difference.actions.ts'
import {listLinesForExternalEntry, toggleExternalEntryMarks} from '#modules/personnel/liaison/keying.actions.ts'
import {listOrdersAwaitingDataEntry} from '#modules/personnel/liaison/keying.store.ts'
import {answerCommissionLetter, saveCommissionLetter} from '#modules/personnel/liaison/letter.actions.ts'
import {parseTableFile} from '#services/imports'
import {addDays} from '#thai'
import {sortByThaiName} from '../workbook.ts'
import {filesText as text} from './texts/index.ts'

/** The people of one unit as DPIS has them: one is missing, two have an older salary, one another surname. */
async function buildDpisExport({db, keys}: Deps, {ability, actor}: Caller): Promise<Uint8Array> {
  const all = sortByThaiName(await listOfficialsToCompare(db, ability)).filter(
    (row) => row.status !== leftServiceStatus && row.id !== actor.officialId,
  )
  const [largest = []] = [...Map.groupBy(all, ({unitId}) => unitId).values()].sort((a, b) => b.length - a.length)
  const rows = largest.slice(1).map((row, at) => {
    const salary = row.salary === null ? '' : row.salary / 100 - (at < 2 ? 780 : 0)
    return [
      tryDecryptNationalId(keys, row),
      row.title,
      row.firstName,
      at === 2 ? text.liaison.otherSurname : row.surname,
      salary,
    ]
  })
  return Buffer.from(['per_cardno,prename_th,per_name,per_surname,per_salary', ...rows].join('\n'))
}

export async function seedCivilServiceLiaisonRecords(deps: Deps, caller: Caller): Promise<void> {
  const ago = (days: number) => addDays(deps.clock.today(), -days)
  const intake = await createComparisonUploadHandler(deps, caller, {system: 'DPIS', covers: 'named'})
  if (!('form' in intake)) return
  const table = await parseTableFile(deps, await buildDpisExport(deps, caller), intake.form, {})
  await transact(deps, caller, async (tx) => {
    const id = newId()
    await intake.take(tx, {id, name: text.liaison.exportFile, again: false}, table)
    const first = await selectDifferences(tx.db, tx.ability, {comparisonId: id, state: 'open'}).executeTakeFirst()
    if (first) await decideDifferences(tx, deps.keys, id, null, {right: 'ours', since: null, ticks: {ids: [first.id]}})
    const older = (await listOrdersAwaitingDataEntry(tx.db, tx.ability)).slice(0, -3)
    await toggleExternalEntryMarks(tx, await listLinesForExternalEntry(tx.db, older, 'toKey'), 'toKey')
    const letter = (number: string, title: string, days: number) =>
      saveCommissionLetter(tx, null, {number, title, datedOn: ago(days), dueOn: ago(days - 30), files: [], version: 0})
    const answered = await letter(text.liaison.survey.number, text.liaison.survey.title, 200)
    const answer = {
      answeredOn: ago(180),
      answerer: tx.actor.name,
      answer: text.liaison.survey.answer,
      files: [],
      version: 1,
    }
    await answerCommissionLetter(tx, answered, answer)
    await letter(text.liaison.training.number, text.liaison.training.title, 12)
  })
}
