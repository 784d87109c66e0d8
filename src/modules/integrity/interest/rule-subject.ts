import {can, readBatch} from '#core'
import type {RuleSubject} from '#core/rules'
import {idsOf} from '#lib'
import {appointmentSubject, rulesOfListedPosts} from '#modules/personnel'
import {ownInterests, standingPostChanges} from './interest.store.ts'
import {givingUpOf, interestSubject, postChangeSubject} from './interest.ts'
import {postChangeResolvingForm} from './resolving-forms.ts'

/**
 * The compliance rule subject for position changes. It is separate from order entries, because officials who leave a
 * position are checked too, and not every reader of an order may see the results.
 */
export const postChangesRuleSubject: RuleSubject = {
  subject: {
    ...appointmentSubject,
    name: 'post-change',
    label: {th: 'การเข้ารับหรือพ้นจากตำแหน่งที่ ป.ป.ช. กำหนด', en: 'taking or leaving a listed post'},
  },
  borrows: rulesOfListedPosts,
  record: postChangeSubject,
  keeper: 'hr-head',
  secret: true,
  mend: (id, _fact, context) => postChangeResolvingForm(id, context),
  mayMend: (ability, record) => can(ability, 'declare', postChangeSubject, record),
  within: (db, {subject, id}) =>
    subject === 'Order' ? standingPostChanges(db).clearSelect().select('id').where('orderId', '=', id) : null,
  touchedBy: {
    hears: [postChangeSubject, interestSubject],
    async ids(db, events) {
      const ids = [...new Set(events.map(({subjectId}) => subjectId))]
      const rows = await standingPostChanges(db).where('officialId', 'in', ids).execute()
      return [
        ...events.filter(({subject}) => subject === postChangeSubject).map(({subjectId}) => subjectId),
        ...idsOf(rows),
      ]
    },
  },
  async facts({db}, which, on) {
    const all = standingPostChanges(db).$if(Boolean(on), (query) => query.where('orderedOn', '<=', on ?? ''))
    const changes = await readBatch(all, 'id', which)
    const interests = await ownInterests(
      db,
      changes.map(({officialId}) => officialId),
    )
    return changes.map((change) => {
      const days = givingUpOf(change, interests).map(({givenUpOn}) => givenUpOn)
      const facts = {
        declarablePost: true,
        orderedOn: change.orderedOn,
        naccToldOn: change.naccToldOn,
        tookPostOn: change.postTaken === null ? null : change.effectiveOn,
        ...((change.declaredOn !== null || days.length > 0) && {interestsToGiveUp: days.length}),
        interestsGivenUpOn: days.includes(null) ? null : (days.sort().at(-1) ?? null),
      }
      return {id: change.id, label: change.name, unitId: change.unitId, facts}
    })
  },
}
