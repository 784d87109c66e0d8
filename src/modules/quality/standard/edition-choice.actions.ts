import {insertOrRejectDuplicate, type Tx} from '#core'
import {conflict} from '#lib'
import {readEditionChoice, standardsEditionChoices} from './edition-choice.store.ts'

type Choice = {unitId: string; edition: string; usedFrom: string | null; bands: string | null}

/** Saves from when a unit uses an edition, and its score bands. @throws Refusal forbidden; conflict */
export async function saveEditionChoice(tx: Tx, choice: Choice, version: number): Promise<void> {
  tx.require('correct', 'QualityProgramme', {unitId: choice.unitId})
  const stored = await readEditionChoice(tx.db, choice.unitId, choice.edition)
  const row = stored && (await standardsEditionChoices.locked(tx, stored.id, version))
  await insertOrRejectDuplicate({execute: () => standardsEditionChoices.put(tx, row, choice, 'edition-chosen')}, () =>
    conflict('refusal.changed'),
  )
}
