// What the form of a working paper does after saving its text: attaching evidence, and signing.
import type {Tx} from '#core'
import {acceptedFiles} from '#lib/file-kinds'
import {field, type Input} from '#web'
import {compose} from '../stage/compose.ts'
import {requirePerson, signTick} from '../stage/sign-tick.ts'
import {addEvidence} from './evidence.actions.ts'
import {signPaper} from './paper-sign-off.actions.ts'
import {papers} from './working-paper.store.ts'

export const finishFields = {
  files: field.files({label: 'stage.field.evidence', accept: acceptedFiles()}),
  sign: signTick('paper'),
}

export async function finishPaper(tx: Tx, engagementId: string, id: string, {files, sign}: Input<typeof finishFields>) {
  await compose(async (attempt) => {
    for (const file of files)
      await attempt(
        () => addEvidence(tx, engagementId, id, file),
        () => 'files',
      )
  })
  if (!sign) return
  requirePerson(tx)
  await signPaper(tx, engagementId, id, await papers.locked(tx, id, null))
}
