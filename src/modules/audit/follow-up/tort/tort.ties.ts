// Supplies the data with which permissions hide an agency's tort cases from auditors who are not independent of that
// agency.
import {type ActorAccessListLoader, cachedQuery, hasRole, type Listener, type Reader, type RecordedEvent} from '#core'
import {invalidateAbility, selectRoleHolders} from '#services/accounts'
import {listBarringImpairmentsPerFinding} from '../finding/barring-impairments.ts'
import {inaccessibleTortCasesKey, selectTortFindings, tortHandoverAccessListKey} from './tort.store.ts'

const listAllTortFindings = cachedQuery(selectTortFindings)

/**
 * Lists the tort cases that an auditor may not access because the auditor is not independent of the agency. The chief
 * audit executive keeps access to all cases, being the only person who can reassign them. For the chief, this instead
 * lists the cases that need a different auditor.
 */
export const loadTortAccessLists: ActorAccessListLoader = async (db, actor, day) => {
  const isHead = hasRole(actor, 'chief-auditor')
  if (!isHead && !hasRole(actor, 'auditor')) return {}
  const cases = (await listAllTortFindings(db, {})).flatMap((finding) => {
    const isOthers = finding.closedOn === null && finding.auditorId !== actor.officialId
    const officialId = isHead ? (isOthers ? finding.auditorId : null) : actor.officialId
    return officialId === null ? [] : [{...finding, officialId}]
  })
  const bars = await listBarringImpairmentsPerFinding(
    db,
    cases,
    [...new Set(cases.map(({officialId}) => officialId))],
    day,
  )
  const ids = cases.filter((each, at) => bars[at]?.some((bar) => bar.officialId === each.officialId)).map(({id}) => id)
  return isHead ? {[tortHandoverAccessListKey]: ids} : {[inaccessibleTortCasesKey]: ids}
}

/** Invalidates the auditors' cached permissions when a record that affects their access to tort cases changes. */
export const tortAccessListener: Listener = {
  hears: ['Impairment', 'AuditorKin', 'Auditor', 'Official', 'Engagement', 'Finding', 'TortCase'],
  async listen({db, today}, events) {
    const changes = events.filter(mayChangeTortAccess)
    if (changes.length === 0) return
    const auditors = await db
      .selectFrom('account')
      .select(['id', 'officialId'])
      .where('id', 'in', selectRoleHolders(db, ['auditor', 'chief-auditor'], today))
      .orderBy('id')
      .execute()
    if (await affectsTortAccess(db, changes, auditors)) for (const {id} of auditors) await invalidateAbility(db, id)
  },
}

function mayChangeTortAccess({subject, type}: RecordedEvent): boolean {
  if (subject === 'Engagement') return type.includes('.member-')
  return !/\.(viewed|exported|printed|downloaded)$/.test(type)
}

async function affectsTortAccess(
  db: Reader,
  changes: RecordedEvent[],
  auditors: {officialId: string | null}[],
): Promise<boolean> {
  if (changes.some(({subject}) => !['Official', 'Engagement', 'Finding'].includes(subject))) return true
  if (changes.some(({subjectId}) => auditors.some(({officialId}) => officialId === subjectId))) return true
  const ids = changes.flatMap(({subject, subjectId}) => (subject !== 'Official' && subjectId) || [])
  if (ids.length === 0) return false
  // Auditors who advise an agency lose their independence towards it, which affects their access to its tort cases.
  // Team changes therefore matter only in consulting engagements.
  const advice = db.selectFrom('engagement').select('id').where('id', 'in', ids).where('kind', '=', 'consulting')
  const damage = selectTortFindings(db).where('finding.id', 'in', ids)
  return Boolean((await advice.executeTakeFirst()) ?? (await damage.executeTakeFirst()))
}
