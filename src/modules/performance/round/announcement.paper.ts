// The announcement of a round as a sheet of paper. It is kept when it is published.
import {
  approvalKinds,
  contentOf,
  decisionsOf,
  holderOn,
  letterheadOf,
  officeNames,
  postOf,
  shownDocument,
  stepsOf,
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
    const office = round.unitKind === 'province' ? 'governor' : 'unit-head'
    const approval = latest?.state === 'approved' ? (await stepsOf(db, latest.id)).at(-1) : undefined
    const holder = await holderOn(deps, db, office, round.unitId, round.announcedOn ?? deps.clock.today())
    const model = {
      title: drawn.title,
      crumbs: [],
      head,
      subject,
      document: shownDocument(drawn.document),
      announcedOn: round.announcedOn,
      signer: postOf(office, names),
      signerName: approval?.signedByName ?? holder?.name ?? null,
      // the line between name and post, of somebody who signed in another's place
      signedAs: (JSON.parse(approval?.signature ?? '[]') as string[]).slice(1, -1),
      back: roundPath(id),
    }
    const name = await letterheadOf(deps, db, round.unitId)
    return {model, named: [{kind: 'Unit', id: round.unitId, name}]}
  },
  unkept: unarchivedIn('appraisal-announcement', 'appraisalRound', 'announcedOn', {
    state: ['announced', 'open', 'told'],
  }),
}
