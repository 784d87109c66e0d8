// The trail of a period as evidence. Others will read it, so it says who did what and when, and nothing of the records.
import {actorText, type Caller, type Deps, hasRole, recordKinds, translator} from '#core'
import {invalidField} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {eventFilter, eventsReached, eventText, reachOf} from '#services/history'
import {bangkokDay, bangkokMinute, type Day} from '#thai'

/** Ways in, ways out and the officials' files. Of dockets, audits and meetings even the bare events are secret. */
const subjects = new Set([
  ...['Account', 'SignIn', 'RoleGrant', 'Setting', 'Backup', 'Import', 'Unit'],
  ...['Official', 'OfficialFile', 'OfficialDocument', 'OfficialEntry'],
])

const most = 20_000

/** As far as the caller may read. @throws Refusal invalid: no event, or too many */
export async function extractOf(deps: Deps, {actor, ability}: Pick<Caller, 'actor' | 'ability'>, from: Day, to: Day) {
  const t = translator('th')
  const reached = (await reachOf(deps, ability)).filter(({subject}) => subjects.has(subject))
  const filter = eventFilter({from, to, subject: null, id: null, type: null, account: null})
  const events = await eventsReached(deps.db, ability, reached, filter, null, most + 1)
  if (events.length === 0) throw invalidField('from', 'dataBreach.problem.noEvents')
  if (events.length > most) throw invalidField('from', 'dataBreach.problem.manyEvents', {most})
  const rows = events
    .reverse()
    .map((event) => [
      {date: bangkokDay(event.at)},
      bangkokMinute(event.at).slice(11) + event.at.slice(16, 19),
      actorText(event.actor, event.accountId, t),
      eventText(event.type, t),
      t(recordKinds(deps).get(event.subject)?.label ?? 'event.other'),
      hasRole(actor, 'administrator') || event.accountId === actor.accountId ? event.address : null,
      event.id,
      event.payloadHash,
    ])
  const headings = ['วันที่', 'เวลา', 'ผู้กระทำ', 'การกระทำ', 'ประเภทรายการ', 'หมายเลขไอพี', 'รหัสเหตุการณ์', 'ค่าตรวจสอบเนื้อหา']
  return writeWorkbook({sheet: t('trail.title'), headings, widths: [14, 10, 30, 40, 24, 18, 30, 30], rows})
}
