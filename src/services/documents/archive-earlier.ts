// Renders and archives the documents that were issued before Mukda had an archive.

import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {archiveIssuedDocument} from './archive.ts'
import {loadDocumentTemplates} from './template.ts'

const batchSize = 20

/**
 * The job that archives previously issued documents. The payload's `only` limits it to some document types. A document
 * that fails to archive is still rendered from its record.
 */
export const archiveEarlierDocuments: JobRunner = async (deps, run) => {
  const {caller, signal} = run
  let archived = 0
  const forms = await loadDocumentTemplates(deps)
  const {only} = (run.payload ?? {}) as {only?: string[]}
  for (const form of forms.filter(({name}) => only?.includes(name) ?? true))
    for (let after = ''; ;) {
      if (signal.aborted) return null
      const sent = await form.unkept(deps.db, after, batchSize)
      for (const {id, on} of sent) {
        const archiving = transact(deps, caller, async (tx) => {
          await archiveIssuedDocument(tx, deps, form, id, {on, afterwards: true})
          const after = {paper: form.name, day: on}
          tx.record({type: 'documents.paper.kept', subject: 'Job', subjectId: run.id, unitId: null, after})
        })
        await archiving.then(
          () => archived++,
          (error: unknown) => deps.log.warn({err: error, paper: form.name, id}, 'a paper could not be kept'),
        )
      }
      const last = sent.at(-1)
      if (!last) break
      after = last.id
    }
  return {kept: archived}
}
