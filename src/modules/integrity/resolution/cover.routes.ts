// The cover sheet of a docket's paper file, with the intake details and an index of the steps. Anyone who carries the
// folder can read it, so it contains none of the complainant's text, not even the complaint's title.

import {type Deps, recordReadAccess} from '#core'
import {documentCell, headingBlock, linesToBlocks, numericCell} from '#services/approvals'
import {type DocumentBlock, showDocument, toDocumentView} from '#services/documents'
import {filesOfRecord, filesOfRecords} from '#services/files'
import {readSetting} from '#services/settings'
import {formatDay} from '#thai'
import type {Ctx, Routes} from '#web'
import {dockets, listDocketStepRows} from '../docket/docket.store.ts'
import {docketPath, docketStepSubject, docketSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {requireDocket} from '../docket/lock.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {
  buildStepLabelledValuesBlock,
  formatDocketDocumentDate,
  formatNamePositionAndAgency,
  thai,
} from '../step/paper.ts'
import {formatStepName} from '../step/step.page.ts'
import {docketCoverPath} from './cover.ts'

export function docketCoverRoutes(router: Routes, deps: Deps): void {
  router.get(docketCoverPath(':id'), (ctx) => showCover(ctx, deps))
}

function buildIntakeBlocks({docket, accused}: Dossier, files: number): DocumentBlock[] {
  const entry = buildStepLabelledValuesBlock({
    วันที่รับเรื่อง: formatDocketDocumentDate(docket.receivedOn),
    ช่องทาง: [thai(`docket.channel.${docket.channel}`), docket.sender, docket.letter].filter(Boolean).join(' '),
    ผู้ร้อง: docket.kind === 'complaint' ? (docket.anonymous === 1 ? 'ไม่ลงชื่อ' : 'ไม่แสดงในแฟ้ม') : null,
    ลักษณะเรื่อง: thai(`docket.category.${docket.category}`),
    สิ่งที่แนบมา: files > 0 ? `${files} ไฟล์` : null,
    สถานะ: thai(`docket.state.${docket.state}`),
  })
  const people =
    accused.length > 0
      ? [headingBlock(thai('docket.accused')), ...linesToBlocks(accused.map(formatNamePositionAndAgency).join('\n'))]
      : []
  return [entry, ...people]
}

function buildStepIndex(
  dossier: Dossier,
  rows: readonly DocketStepTable[],
  files: readonly {subjectId: string}[],
): DocumentBlock[] {
  if (rows.length === 0) return []
  const toRow = ({id, kind, accusedId, state, onDay, letter, paper}: DocketStepTable, at: number) => {
    const {length} = files.filter(({subjectId}) => subjectId === id)
    const undone = state === 'done' ? '' : ` (${thai(`docket.stepState.${state}`)})`
    return [
      numericCell(String(at + 1)),
      documentCell(formatDay(onDay, 'th', 'short')),
      documentCell(formatStepName(dossier, kind, accusedId, thai) + undone),
      documentCell(letter ?? ''),
      documentCell([paper && 'เอกสาร', length > 0 && `${length} ไฟล์`].filter(Boolean).join(', ')),
    ]
  }
  const head = [numericCell('ที่'), ...['วันที่', 'การดำเนินการ', 'เลขที่', 'ในแฟ้ม'].map(documentCell)]
  return [headingBlock('สารบัญการดำเนินการและเอกสาร'), {kind: 'table', head, rows: rows.map(toRow)}]
}

async function showCover(ctx: Ctx, deps: Deps): Promise<void> {
  const opened = await requireDocket(ctx, deps)
  const {db} = deps
  const today = deps.clock.today()
  const {docket} = opened
  await recordReadAccess(deps, ctx.state.caller, async (tx) => dockets.tell(tx, docket, 'viewed'))
  const rows = await listDocketStepRows(db, docket.id)
  const ids = rows.map(({id}) => id)
  const [own, files] = await Promise.all([
    filesOfRecord(db, docketSubject, docket.id),
    filesOfRecords(db, docketStepSubject, ids),
  ])
  const blocks = [...buildIntakeBlocks(opened, own.length), ...buildStepIndex(opened, rows, files)]
  await showDocument(ctx, deps, 'integrity/resolution/cover', {
    title: `ใบปะหน้าแฟ้ม${thai(`docket.kind.${docket.kind}`)}`,
    crumbs: [],
    back: docketPath(docket.id),
    reference: docket.reference,
    office: await readSetting(db, 'office.name', today),
    document: toDocumentView({opening: '', blocks, closing: `ข้อมูล ณ วันที่ ${formatDocketDocumentDate(today)}`}),
  })
}
