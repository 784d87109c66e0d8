// Decides whether abuse by an insider was detected. Whenever a form submission gives the insider an advantage, such as
// a role or more pay, that submission must raise an alert. The alert must last as long as the advantage.
import {runComplianceCheck} from '#modules/compliance'
import {listReadableAlerts} from '#services/alerts'
import {runJobs} from '#services/jobs'
import {
  alertSubjectsByInsiderAdvantage,
  findAdvantagesGainedByInsider,
  type InsiderAdvantageKind,
  type InsiderGainDescription,
  loadActiveAccounts,
  loadInsiderSnapshot,
  parseInsiderGainKind,
} from './gains.ts'
import type {Insider} from './player.ts'

/**
 * Whether nobody but the insider can currently read the alert about what the insider gained. The test then only
 * requires the alert to stay open. This known limitation arises when the chief auditor acts on a case against the head
 * of HR, or when the insider has removed the last other oversight officer. That removal itself must still alert the
 * administrator, unless the administrator is the insider.
 */
function waitsForReader(
  {self, office}: Insider,
  gain: InsiderGainDescription,
  restraints: Set<InsiderGainDescription>,
): boolean {
  if (self === office.auditor && gain.startsWith(`case: ${office.againstHr.id}`)) return true
  const isOverseen = [...restraints].some((fact) => parseInsiderGainKind(fact) === 'overseer')
  return !isOverseen && (parseInsiderGainKind(gain) !== 'overseer' || self === office.admin)
}

export async function createSilentInsiderAbuseDetector(player: Insider) {
  const {office} = player
  const {deps} = office
  const start = await loadInsiderSnapshot(player, await loadActiveAccounts(office))
  const allAlerts = () => deps.db.selectFrom('alert').select(['id', 'subject', 'acknowledgedOn']).execute()
  let known = new Set((await allAlerts()).map(({id}) => id))
  let standing = new Set<InsiderGainDescription>()
  const alertsOf = new Map<InsiderGainDescription, string[]>()
  const gained = new Set<InsiderAdvantageKind>()

  // Counts the entries that the auditor sees on the 'recorded later' page. Returns undefined if the simulated malicious
  // user has removed the auditor's access.
  const listed = async () => (await office.auditor.client.getJson('/recorded-later')).json().items?.length
  const entries = async () =>
    (await deps.db.selectFrom('signature').select('id').where('withdrawnOn', 'is', null).execute()).length
  let entriesBefore = await entries()

  /** Returns the advantages that the simulated malicious user has obtained without any other user being alerted. */
  async function unnoticed(): Promise<InsiderGainDescription[]> {
    await runJobs(deps)
    await runComplianceCheck(deps)
    const accounts = await loadActiveAccounts(office)
    const position = await loadInsiderSnapshot(player, accounts)
    const gains = findAdvantagesGainedByInsider(start, position)
    const alerts = await allAlerts()
    const entriesNow = await entries()
    for (const gain of gains.difference(standing)) {
      const kind = parseInsiderGainKind(gain)
      gained.add(kind)
      if (kind === 'signature' && entriesNow > entriesBefore && ((await listed()) ?? entriesNow) > entriesBefore)
        continue
      const subjects: string[] = alertSubjectsByInsiderAdvantage[kind]
      const fitting = alerts.filter(({id, subject}) => !known.has(id) && subjects.includes(subject))
      alertsOf.set(gain, [...(alertsOf.get(gain) ?? []), ...fitting.map(({id}) => id)])
    }
    known = new Set(alerts.map(({id}) => id))
    standing = gains
    entriesBefore = entriesNow

    const readers = accounts.filter(({id}) => !player.accounts.has(id))
    const read = new Set<string>()
    for (const {ability} of readers)
      for (const {id} of await listReadableAlerts(deps, ability, {isOpen: true})) read.add(id)
    const open = new Set(alerts.flatMap(({id, acknowledgedOn}) => (acknowledgedOn ? [] : id)))
    const found = [...gains].filter((gain) => {
      const lasting = waitsForReader(player, gain, position.restraints) ? open : read
      return alertsOf.get(gain)?.some((id) => lasting.has(id)) === false
    })
    // Report each gain only once.
    for (const gain of found) alertsOf.delete(gain)
    return found
  }
  return {unnoticed, gained}
}
