// Supplies the data with which permissions hide an agency's tort cases from auditors who are not independent of that
// agency.
import {cachedQuery, hasRole, type Listener, type Reader, type Recorded, type TiesOf} from '#core'
import {holders, invalidateAbility} from '#services/accounts'
import {barsInEach} from '../finding/bars.ts'
import {barredTorts, findingsInTort, tortsToHandOver} from './tort.store.ts'

const allInTort = cachedQuery(findingsInTort)

/**
 * Lists the tort cases that an auditor may not access. The chief audit executive is never barred, because nobody else
 * can hand a case over, and instead gets the list of cases that need a handover.
 */
export const tortTies: TiesOf = async (db, actor, day) => {
  const isHead = hasRole(actor, 'chief-auditor')
  if (!isHead && !hasRole(actor, 'auditor')) return {}
  const cases = (await allInTort(db, {})).flatMap((finding) => {
    const isOthers = finding.closedOn === null && finding.auditorId !== actor.officialId
    const officialId = isHead ? (isOthers ? finding.auditorId : null) : actor.officialId
    return officialId === null ? [] : [{...finding, officialId}]
  })
  const bars = await barsInEach(db, cases, [...new Set(cases.map(({officialId}) => officialId))], day)
  const ids = cases.filter((each, at) => bars[at]?.some((bar) => bar.officialId === each.officialId)).map(({id}) => id)
  return isHead ? {[tortsToHandOver]: ids} : {[barredTorts]: ids}
}

/** Invalidates the auditors' cached permissions when a record that affects their access to tort cases changes. */
export const renewTortTies: Listener = {
  hears: ['Impairment', 'AuditorKin', 'Auditor', 'Official', 'Engagement', 'Finding', 'TortCase'],
  async listen({db, today}, events) {
    const changes = events.filter(mayChangeTies)
    if (changes.length === 0) return
    const auditors = await db
      .selectFrom('account')
      .select(['id', 'officialId'])
      .where('id', 'in', holders(db, ['auditor', 'chief-auditor'], today))
      .orderBy('id')
      .execute()
    if (await concerns(db, changes, auditors)) for (const {id} of auditors) await invalidateAbility(db, id)
  },
}

function mayChangeTies({subject, type}: Recorded): boolean {
  if (subject === 'Engagement') return type.includes('.member-')
  return !/\.(viewed|exported|printed|downloaded)$/.test(type)
}

async function concerns(db: Reader, changes: Recorded[], auditors: {officialId: string | null}[]): Promise<boolean> {
  if (changes.some(({subject}) => !['Official', 'Engagement', 'Finding'].includes(subject))) return true
  if (changes.some(({subjectId}) => auditors.some(({officialId}) => officialId === subjectId))) return true
  const ids = changes.flatMap(({subject, subjectId}) => (subject !== 'Official' && subjectId) || [])
  if (ids.length === 0) return false
  // A change of team matters only in a consulting engagement, because advising an agency impairs the members'
  // independence.
  const advice = db.selectFrom('engagement').select('id').where('id', 'in', ids).where('kind', '=', 'consulting')
  const damage = findingsInTort(db).where('finding.id', 'in', ids)
  return Boolean((await advice.executeTakeFirst()) ?? (await damage.executeTakeFirst()))
}
