// The screening of a round as a date and a text. The committee need not be kept in Mukda, and neither need its meeting.
import type {Tx} from '#core'
import {invalidField} from '#lib'
import {modulesOff} from '#services/settings'
import type {Day} from '#thai'
import {tellImported} from '../../appraisal/appraisal.store.ts'
import {fileResults} from '../../appraisal/file-results.actions.ts'
import type {AppraisalRoundTable} from '../../appraisal/tables.ts'
import {followForms} from '../../paper-scores/paper-scores.actions.ts'
import {editableRound, mayEditRound} from '../../round/round.actions.ts'
import {rounds} from '../../round/round.store.ts'
import {hasOpenList} from './screening.store.ts'

type Screening = {screenedOn: Day; screening: string}

/** Stores the screening of a locked round, and releases the imported results that have waited for it. */
export async function storeScreening(tx: Tx, round: AppraisalRoundTable, input: Screening): Promise<void> {
  await rounds.change(tx, round, input, 'screening-recorded')
  if (await hasOpenList(tx.db, round.id)) return
  const count = await tellImported(tx.db, round.id, input.screenedOn > round.endsOn ? input.screenedOn : round.endsOn)
  if (count === 0) return
  await followForms(tx, await rounds.locked(tx, round.id, null), 'results-told', {count})
  await fileResults(tx, round)
}

/** Records or corrects the screening. The committee may meet from the last month of the round on. */
export async function recordRoundScreening(tx: Tx, id: string, input: Screening, version: number): Promise<void> {
  await editableRound(tx, id, 'announced', 'open', 'told')
  const round = await rounds.locked(tx, id, version)
  const earliest = `${round.endsOn.slice(0, 8)}01`
  if (input.screenedOn > tx.today) throw invalidField('screenedOn', 'appraisal.problem.notYet')
  if (input.screenedOn < earliest) throw invalidField('screenedOn', 'salaryRound.problem.tooEarly', {day: earliest})
  await storeScreening(tx, round, input)
}

/** Takes the screening that was typed in a salary round. An agency's round keeps a screening of its own. */
export async function screenAppraisals(tx: Tx, ids: readonly string[], mainId: string | undefined, input: Screening) {
  if ((await modulesOff(tx.db, tx.today)).includes('performance')) return
  for (const id of ids) {
    const round = await rounds.locked(tx, id, null)
    const isOpen = round.announcedOn !== null && round.destroyedOn === null && mayEditRound(tx.ability, round)
    if (isOpen && (id === mainId || !round.screenedOn)) await storeScreening(tx, round, input)
  }
}
