// The announcement of a round as a sheet of paper. It is kept when it is published.
import {
  approvalKinds,
  contentOf,
  decisionsOf,
  letterheadOf,
  officeNames,
  postOf,
  shownDocument,
} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {roundById} from './round.store.ts'
import {roundMatter, roundPath, roundSubject} from './round.ts'

export const announcement: DocumentTemplate = {
  name: 'appraisal-announcement',
  view: 'performance/round/print',
  async draw(deps, db, id) {
    const round = await roundById(db, id)
    const [latest] = await decisionsOf(db, roundSubject, id)
    const drawn =
      latest?.state === 'approved'
        ? {...latest, document: contentOf(latest)}
        : await (await approvalKinds(deps.modules)).get(roundMatter)?.draw(db, id)
    if (!round || !drawn) return null
    const names = await officeNames(deps, db, round.unitId)
    const [head = '', subject = ''] = drawn.title.split(' เรื่อง ')
    const model = {
      title: drawn.title,
      crumbs: [],
      head,
      subject,
      document: shownDocument(drawn.document),
      announcedOn: round.announcedOn,
      signer: postOf(round.unitKind === 'province' ? 'governor' : 'unit-head', names),
      back: roundPath(id),
    }
    const name = await letterheadOf(deps, db, round.unitId)
    return {model, named: [{kind: 'Unit', id: round.unitId, name}]}
  },
  unkept: unarchivedIn('appraisal-announcement', 'appraisalRound', 'announcedOn', {
    state: ['announced', 'open', 'told'],
  }),
}
