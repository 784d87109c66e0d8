// An item's enclosures as its page shows them, with the versions that they replaced.

import {type Deps, recordKinds} from '#core'
import {
  filesOfRecord,
  listEarlierFileVersions,
  listLatestFileVersions,
  loadRenditions,
  readFileDisplayTitle,
  toFileView,
} from '#services/files'
import {listDraftFileIds} from '#services/history'
import type {PageViewerContextWithActor} from '#web'
import {loadPackPageLabels} from '../pack/pack.store.ts'
import {formatPageRange} from '../pack/pack.ts'
import type {AgendaItemTable} from '../tables.ts'
import {agendaItemSubject, formatEnclosureNumber} from './agenda-item.ts'
import {
  enclosurePageAnchor,
  enclosureReaderPath,
  formatEnclosurePage,
  getPageLabelsUnlessWithdrawn,
} from './pack-page.ts'

export async function buildEnclosureModels(
  deps: Deps,
  item: AgendaItemTable,
  number: string | undefined,
  reader: PageViewerContextWithActor,
) {
  const {t} = reader
  const all = await filesOfRecord(deps.db, agendaItemSubject, item.id)
  const files = listLatestFileVersions(all)
  const record = {subject: agendaItemSubject, subjectId: item.id}
  const kind = recordKinds(deps).get(agendaItemSubject)
  const drafts = all.length > files.length ? await listDraftFileIds(deps.db, reader, kind, record) : []
  const renditions = await loadRenditions(deps.db, files)
  const labels = getPageLabelsUnlessWithdrawn(item, await loadPackPageLabels(deps.db, item.meetingId))
  return files.map((file, at) => {
    const shown = toFileView(deps, file, t)
    const {outcome = 'unread', pages = 0, chunks = 0} = renditions.get(file.id) ?? {}
    const isPdf = outcome === 'pdf' || (outcome === 'unread' && file.mediaType === 'application/pdf')
    const picture =
      /^image\/(png|jpeg|webp)$/.test(file.mediaType) && outcome !== 'broken' ? `${shown.href}?inline` : null
    const pdf = picture ? null : chunks > 0 ? `${shown.href}?pdf` : isPdf ? shown.href : null
    return {
      ...shown,
      number: number ? formatEnclosureNumber(item, number, at) : null,
      title: number
        ? `${formatEnclosureNumber(item, number, at)} ${readFileDisplayTitle(deps, file)}`
        : readFileDisplayTitle(deps, file),
      reader: enclosureReaderPath(item, file.id),
      packPages: formatPageRange(labels.get(file.id)),
      sheets: Array.from({length: picture ? 1 : pages}, (_, page) => ({
        anchor: enclosurePageAnchor(file.id, page),
        label: formatEnclosurePage(labels.get(file.id), page, t),
      })),
      pages,
      pdf,
      picture,
      notShown: pdf || picture ? null : t(`pack.notShown.${outcome}`),
      converted: pdf && outcome === 'converted' ? t('pack.converted') : null,
      earlier: listEarlierFileVersions(all, file)
        .filter(({id}) => !drafts.includes(id))
        .map((each) => toFileView(deps, each, t)),
    }
  })
}

export type EnclosureModel = Awaited<ReturnType<typeof buildEnclosureModels>>[number]
