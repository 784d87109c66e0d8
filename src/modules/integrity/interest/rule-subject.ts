import {can, readBatch} from '#core'
import type {RuleSubject} from '#core/rules'
import {pluckIds} from '#lib'
import {appointmentSubject, naccPositionRuleIds} from '#modules/personnel'
import {positionChangeRules} from '../gift/law.ts'
import {listInterestsOfOfficials, selectActivePostChanges, selectPostChangesWithDeparture} from './interest.store.ts'
import {interestSubject, listInterestsToDivest, postChangeSubject} from './interest.ts'
import {findFormToFixPositionChangeBreach} from './resolving-forms.ts'

/**
 * Supplies the compliance rules with data on officials who take up or leave an NACC-designated position. These rules
 * are not run on the lines of personnel orders, because they also cover departures, and some users who can read an
 * order must not see the results.
 */
export const postChangesRuleSubject: RuleSubject = {
  subject: {
    ...appointmentSubject,
    name: 'post-change',
    label: {th: 'การเข้ารับหรือพ้นจากตำแหน่งที่ ป.ป.ช. กำหนด', en: 'taking or leaving a listed post'},
  },
  borrows: naccPositionRuleIds,
  record: postChangeSubject,
  keeper: 'hr-head',
  secret: true,
  mend: (id, _fact, context) => findFormToFixPositionChangeBreach(id, context),
  mayMend: (ability, record) => can(ability, 'declare', postChangeSubject, record),
  within: (db, {subject, id}) =>
    subject === 'Order' ? selectActivePostChanges(db).clearSelect().select('id').where('orderId', '=', id) : null,
  touchedBy: {
    hears: [postChangeSubject, interestSubject],
    async ids(db, events) {
      const ids = [...new Set(events.map(({subjectId}) => subjectId))]
      const rows = await selectActivePostChanges(db).where('officialId', 'in', ids).execute()
      return [
        ...events.filter(({subject}) => subject === postChangeSubject).map(({subjectId}) => subjectId),
        ...pluckIds(rows),
      ]
    },
  },
  async facts({db, clock}, which, on) {
    const all = selectPostChangesWithDeparture(db, on ?? clock.today()).$if(Boolean(on), (query) =>
      query.where('orderedOn', '<=', on ?? ''),
    )
    const changes = await readBatch(all, 'id', which)
    const interests = await listInterestsOfOfficials(
      db,
      changes.map(({officialId}) => officialId),
    )
    return changes.map((change) => {
      const days = listInterestsToDivest(change, interests).map(({givenUpOn}) => givenUpOn)
      const facts = {
        declarablePost: true,
        orderedOn: change.orderedOn,
        naccToldOn: change.naccToldOn,
        tookPostOn: change.postTaken === null ? null : change.effectiveOn,
        ...((change.declaredOn !== null || days.length > 0) && {interestsToGiveUp: days.length}),
        interestsGivenUpOn: days.includes(null) ? null : (days.sort().at(-1) ?? null),
      }
      // An official who has left the service can no longer give up interests as the holder of the position.
      const occurrences = {
        [positionChangeRules.giveUp]: [{key: '', name: '', facts: {}, hasLapsed: Number(change.hasLeft) === 1}],
      }
      return {id: change.id, label: change.name, unitId: change.unitId, facts, occurrences}
    })
  },
}
