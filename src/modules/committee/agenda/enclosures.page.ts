// An item's enclosures as its page shows them, with the versions that they replaced.
import type {Deps, Translate} from '#core'
import {currentFiles, earlierVersions, filesOfRecord, fileTitle, renditionsOf, shownFile} from '#services/files'
import {pageLabelsOf} from '../pack/pack.store.ts'
import {pageRange} from '../pack/pack.ts'
import type {AgendaItemTable} from '../tables.ts'
import {enclosureNumber, itemSubject} from './agenda-item.ts'
import {labelsFor, pageAnchor, pageName} from './pack-page.ts'

export async function enclosuresOf(deps: Deps, item: AgendaItemTable, number: string | undefined, t: Translate) {
  const all = await filesOfRecord(deps.db, itemSubject, item.id)
  const files = currentFiles(all)
  const renditions = await renditionsOf(deps.db, files)
  const labels = labelsFor(item, await pageLabelsOf(deps.db, item.meetingId))
  return files.map((file, at) => {
    const shown = shownFile(deps, file, t)
    const {outcome = 'unread', pages = 0, chunks = 0} = renditions.get(file.id) ?? {}
    const isPdf = outcome === 'pdf' || (outcome === 'unread' && file.mediaType === 'application/pdf')
    const picture =
      /^image\/(png|jpeg|webp)$/.test(file.mediaType) && outcome !== 'broken' ? `${shown.href}?inline` : null
    const pdf = picture ? null : chunks > 0 ? `${shown.href}?pdf` : isPdf ? shown.href : null
    return {
      ...shown,
      number: number ? enclosureNumber(item, number, at) : null,
      title: number ? `${enclosureNumber(item, number, at)} ${fileTitle(deps, file)}` : fileTitle(deps, file),
      packPages: pageRange(labels.get(file.id)),
      sheets: Array.from({length: picture ? 1 : pages}, (_, page) => ({
        anchor: pageAnchor(file.id, page),
        label: pageName(labels.get(file.id), page, t),
      })),
      pages,
      pdf,
      picture,
      notShown: pdf || picture ? null : t(`pack.notShown.${outcome}`),
      converted: pdf && outcome === 'converted' ? t('pack.converted') : null,
      earlier: earlierVersions(all, file).map((each) => shownFile(deps, each, t)),
    }
  })
}

export type ShownEnclosure = Awaited<ReturnType<typeof enclosuresOf>>[number]
