// Reports problems with enclosures: to the secretary before the meeting notice is sent, and to the administrator as a
// health check.
import type {Ability, Deps, Translate} from '#core'
import {listMissingLibreOfficeComponents} from '#lib/pdf'
import {filesOfRecords, listLatestFileVersions, loadRenditions, needsPdfConversion, readFileName} from '#services/files'
import type {HealthCheck} from '#services/health'
import {meetingById} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper, meetingPath} from '../meeting/meeting.ts'
import {findSentMinutesText} from '../minutes/minutes.store.ts'
import {findMeetingIdOfMinutesToConfirm} from '../pack/pack.ts'
import type {AgendaItemTable} from '../tables.ts'
import {listAgendaItemPositions, listVisibleAgendaItems} from './agenda-item.store.ts'
import {agendaItemPath, agendaItemSubject, formatEnclosureNumber, numberAgendaItems} from './agenda-item.ts'
import {hasEnclosuresAwaitingConversion} from './papers.store.ts'

/**
 * Lists the earlier minutes that these agenda items are to confirm but that have not been sent to the members yet, and
 * are therefore missing from the meeting pack. Each entry has a hyperlink to its meeting.
 */
export async function listUnsentMinutesLinks({db}: Deps, items: readonly AgendaItemTable[], t: Translate) {
  const links = []
  for (const id of items.flatMap((item) => findMeetingIdOfMinutesToConfirm(item) ?? [])) {
    const meeting = await meetingById(db, id)
    if (!meeting || isMeetingFromPaper(meeting) || (await findSentMinutesText(db, id))) continue
    // Links to the meeting, because minutes that have not been started have no page.
    links.push({text: t('pack.unsentMinutes', {number: meeting.number, year: meeting.year}), href: meetingPath(id)})
  }
  return links
}

/**
 * Builds a warning with links to unsent minutes, and to enclosures that were converted or are missing from the meeting
 * pack. Returns null if there are none.
 */
export async function buildEnclosureProblemsNotice(deps: Deps, ability: Ability, meetingId: string, t: Translate) {
  const numbers = numberAgendaItems(await listAgendaItemPositions(deps.db, meetingId))
  const readable = (await listVisibleAgendaItems(deps.db, ability, meetingId)).filter(
    ({state}) => state !== 'withdrawn',
  )
  const ids = readable.flatMap(({id}) => (numbers.has(id) ? id : []))
  const files = listLatestFileVersions(await filesOfRecords(deps.db, agendaItemSubject, ids))
  const renditions = await loadRenditions(deps.db, files)
  const enclosures = readable.flatMap((item) =>
    files
      .filter(({subjectId}) => subjectId === item.id)
      .flatMap((file, at) => {
        const outcome = renditions.get(file.id)?.outcome ?? (needsPdfConversion(file) ? 'waiting' : null)
        if (outcome === null || outcome === 'pdf' || outcome === 'picture') return []
        const text = `${formatEnclosureNumber(item, numbers.get(item.id) ?? '', at)} ${readFileName(deps, file)} (${t(`pack.check.outcome.${outcome}`)})`
        return {text, href: `${agendaItemPath(item)}#paper-${file.id}`}
      }),
  )
  const items = [...(await listUnsentMinutesLinks(deps, readable, t)), ...enclosures]
  const text = enclosures.length > 0 ? t('pack.check.text') : null
  return items.length > 0 ? {tone: 'attention', title: t('pack.check.title'), text, items} : null
}

const packages =
  'libreoffice-writer libreoffice-calc libreoffice-impress fonts-thai-tlwg fonts-liberation fonts-crosextra-carlito'

/**
 * Checks that LibreOffice is installed. It is optional, so its absence is a fault only when an enclosure is waiting for
 * conversion.
 */
export const libreOfficeCheck: HealthCheck = async ({db, config}) => {
  if (!config.libreOffice) return {ok: true, message: {key: 'health.libreoffice.off'}}
  const missing = await listMissingLibreOfficeComponents(config.libreOffice)
  if (missing.length === 0) return {ok: true, message: {key: 'health.libreoffice.ok'}}
  const values = {parts: missing.join(', '), packages, setting: 'LIBREOFFICE'}
  return {
    ok: false,
    pending: !(await hasEnclosuresAwaitingConversion(db)),
    message: {key: 'health.libreoffice.missing', values},
  }
}
