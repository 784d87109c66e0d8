import type {Reader} from '#core'
import {listAllEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {selectEngagementProcedures} from '../engagement/engagement-file.store.ts'
/** Loads each procedure of an audit with its working papers, and with the findings that cite those. */
export async function loadTestResults(db: Reader, engagementId: string) {
  const papers = await db
    .selectFrom('workingPaper')
    .selectAll()
    .where('engagementId', '=', engagementId)
    .orderBy('referenceKey')
    .execute()
  const references = await db
    .selectFrom('crossReference')
    .select(['fromId', 'toId'])
    .where('engagementId', '=', engagementId)
    .execute()
  const pairs = new Set(references.flatMap(({fromId, toId}) => [`${fromId} ${toId}`, `${toId} ${fromId}`]))
  const findings = await listAllEngagementFindings(db, engagementId)
  return (await selectEngagementProcedures(db, engagementId)).map((procedure, at) => {
    const own = papers.filter(({procedureId}) => procedureId === procedure.id)
    const citing = findings.filter(({id}) => own.some((paper) => pairs.has(`${id} ${paper.id}`)))
    return {...procedure, number: at + 1, papers: own, findings: citing}
  })
}

export type TestResult = Awaited<ReturnType<typeof loadTestResults>>[number]
