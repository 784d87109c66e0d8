// Shows an enclosure as text that flows to the width of a phone, with the original pages one tap away.
import type {Deps} from '#core'
import {orNotFound} from '#lib'
import {filesOfRecord, recordFileDownload} from '#services/files'
import {type Ctx, getPageViewerContext, pageHead, pdfjsUrl, type Routes, releaseRequestSlot, show} from '#web'
import {listAgendaItemPositions} from '../agenda/agenda-item.store.ts'
import {agendaItemPath, agendaItemSubject, numberAgendaItems} from '../agenda/agenda-item.ts'
import {renderEnclosures} from '../agenda/enclosure.ts'
import {buildEnclosureModels} from '../agenda/enclosures.page.ts'
import {loadRequestedAgendaItem} from '../agenda/item-reading.ts'
import {enclosureReaderPath} from '../agenda/pack-page.ts'
import {meetingCrumbs} from '../meeting/meeting-reading.ts'
import {buildEarlierDecisions} from '../resolution/earlier-decisions.page.ts'
import {loadEnclosureText} from './enclosure-text.ts'
import {issueSecretCopyWatermarks} from './pack.actions.ts'

export function enclosureReaderRoutes(router: Routes, deps: Deps): void {
  router.get(enclosureReaderPath({meetingId: ':id', id: ':item'}, ':file'), (ctx) => showEnclosure(ctx, deps))
}

async function showEnclosure(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller} = ctx.state
  const {row, item} = await loadRequestedAgendaItem(ctx, deps)
  const files = await filesOfRecord(deps.db, agendaItemSubject, item.id)
  const file = orNotFound(files.find(({id}) => id === ctx.params.file))
  if (file.replacedBy) return ctx.redirect(enclosureReaderPath(item, file.replacedBy))
  const reader = getPageViewerContext(ctx, deps)
  const {t} = reader
  const isSecret = item.secrecy !== 'open'
  const isOriginal = ctx.query.original !== undefined
  releaseRequestSlot(ctx)
  const rendition = (await renderEnclosures(deps, caller, [file])).get(file.id)
  const texts = isOriginal
    ? []
    : await loadEnclosureText(deps, {file, rendition, isSecret: isSecret || file.sealed === 1})
  const number = numberAgendaItems(await listAgendaItemPositions(deps.db, row.id)).get(item.id)
  const paper = orNotFound((await buildEnclosureModels(deps, item, number, reader)).find(({id}) => id === file.id))
  const hasText = texts.some(Boolean)
  const isShown = hasText || paper.notShown === null
  const stamps = await issueSecretCopyWatermarks(deps, {row, caller, member: null}, isSecret && isShown ? [item] : [])
  // The original pages are logged when the browser fetches the file.
  if (hasText && (isSecret || file.sealed)) await recordFileDownload(ctx, deps, file)
  const path = enclosureReaderPath(item, file.id)
  const sheets = paper.sheets.length > 0 || !hasText ? paper.sheets : [{anchor: 'text', label: null}]
  const pages = sheets.map((sheet, at) => ({
    ...sheet,
    number: at + 1,
    text: texts[at] ?? null,
    isException: hasText && !texts[at],
    picture: paper.picture,
    stamp: stamps[item.id] ? `${t(`agenda.secrecy.${item.secrecy}`)} · ${stamps[item.id]}` : null,
    original: paper.pdf ? `${path}?original#${sheet.anchor}` : null,
  }))
  show(ctx, deps, 'committee/pack/enclosure', {
    ...pageHead(paper.title, ...meetingCrumbs(row, t), {label: item.title, href: agendaItemPath(item)}),
    paper,
    pages: isShown ? pages : [],
    hasText,
    hasOriginals: isShown && pages.some(({text}) => !text),
    isWithoutText: isShown && !hasText && !isOriginal,
    otherView: isOriginal
      ? {href: path, label: t('pack.reader.text')}
      : hasText && paper.pdf
        ? {href: `${path}?original`, label: t('pack.reader.original')}
        : null,
    viewer: paper.pdf && pages.some(({text}) => !text) ? pdfjsUrl() : null,
    earlierDecisions: await buildEarlierDecisions(deps.db, {row, item}, reader),
    back: agendaItemPath(item),
  })
}
