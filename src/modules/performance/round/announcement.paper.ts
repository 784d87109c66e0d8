// The printed announcement of an appraisal round, which is archived when it is published.

import {notFound} from '#lib'
import {
  findExpectedSigner,
  listDecisionSteps,
  listRecordDecisions,
  loadApprovalKinds,
  loadLetterhead,
  parseDecisionContent,
} from '#services/approvals'
import {
  type DocumentAuthorGuard,
  type DocumentTemplate,
  readSignatureLines,
  toDocumentView,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {formatOfficePosition, formatSignerNameLine, loadOfficeNames} from '#services/signatures'
import {appraisalRounds, roundById} from './round.store.ts'
import {appraisalRoundApprovalKindName, roundPath, roundSubject, toAppraisalRoundRecordRef} from './round.ts'

export const requireRoundAnnouncementAuthor: DocumentAuthorGuard = async (_, db, {ability}, id) => {
  const round = await appraisalRounds.require(db, ability, id, 'edit')
  if (round.destroyedOn) throw notFound()
  return {
    record: toAppraisalRoundRecordRef(round),
    href: `${roundPath(id)}/print`,
    signatureForm: `${roundPath(id)}/from-paper`,
    stage: round.state === 'draft' ? 'draft' : 'frozen',
  }
}

export const roundAnnouncementTemplate: DocumentTemplate = {
  name: 'appraisal-announcement',
  view: 'performance/round/print',
  async draw(deps, db, id) {
    const round = await roundById(db, id)
    const [latest] = await listRecordDecisions(db, roundSubject, id)
    const drawn =
      latest?.state === 'approved' || latest?.state === 'open'
        ? {...latest, document: parseDecisionContent(latest), wording: undefined}
        : await (await loadApprovalKinds(deps.modules)).get(appraisalRoundApprovalKindName)?.draw(db, id)
    if (!round || !drawn) return null
    const names = await loadOfficeNames(deps, db, round.unitId)
    const [head = '', subject = ''] = drawn.title.split(' เรื่อง ')
    const lastStep = latest && round.state !== 'draft' ? (await listDecisionSteps(db, latest.id)).at(-1) : undefined
    const approval = latest?.state === 'approved' ? lastStep : undefined
    // The governor may also sign the announcement of an agency's own round.
    const office = round.unitKind === 'province' || lastStep?.office === 'governor' ? 'governor' : 'unit-head'
    const query = {offices: [office], unitId: round.unitId, matter: appraisalRoundApprovalKindName} as const
    const {name: signerName, lines} = approval
      ? {name: approval.signedByName, lines: readSignatureLines(approval.signature ?? '[]')}
      : await findExpectedSigner(deps, db, {...query, subjectId: id})
    // Someone who signs on another's behalf has a line between the name and the position.
    const signedAs = lines.slice(1, -1)
    const signer = formatOfficePosition(office, names)
    const model = {
      title: drawn.title,
      crumbs: [],
      head,
      subject,
      document: toDocumentView(drawn.document),
      announcedOn: round.announcedOn,
      signer,
      signerName,
      signedAs,
      signature: [formatSignerNameLine(signerName), ...signedAs, signer],
      back: roundPath(id),
    }
    const name = await loadLetterhead(deps, db, round.unitId)
    return {model, wording: drawn.wording, named: [{kind: 'Unit', id: round.unitId, name}]}
  },
  requireAuthor: requireRoundAnnouncementAuthor,
  unkept: unarchivedDocumentsQuery('appraisal-announcement', 'appraisalRound', 'announcedOn', {
    state: ['announced', 'open', 'told'],
  }),
}
