// The cover sheet of a docket's paper file, with the intake details and an index of the steps. Anyone who carries the
// folder can read it, so it contains none of the complainant's text, not even the complaint's title.

import {type Deps, recordSeen} from '#core'
import {cell, type DocumentBlock, figure, heading, lines, shownDocument} from '#services/approvals'
import {showDocument} from '#services/documents'
import {filesOfRecord, filesOfRecords} from '#services/files'
import {readSetting} from '#services/settings'
import {formatDay} from '#thai'
import type {Ctx, Routes} from '#web'
import {dockets, stepRowsOf} from '../docket/docket.store.ts'
import {docketPath, docketSubject, stepSubject} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {openDocket} from '../docket/lock.ts'
import type {StepTable} from '../docket/tables.ts'
import {facts, longDay, thai, withPost} from '../step/paper.ts'
import {stepName} from '../step/step.page.ts'
import {coverPath} from './cover.ts'

export function coverRoutes(router: Routes, deps: Deps): void {
  router.get(coverPath(':id'), (ctx) => showCover(ctx, deps))
}

function entryOf({docket, accused}: Dossier, files: number): DocumentBlock[] {
  const entry = facts({
    วันที่รับเรื่อง: longDay(docket.receivedOn),
    ช่องทาง: [thai(`docket.channel.${docket.channel}`), docket.sender, docket.letter].filter(Boolean).join(' '),
    ผู้ร้อง: docket.kind === 'complaint' ? (docket.anonymous === 1 ? 'ไม่ลงชื่อ' : 'ไม่แสดงในแฟ้ม') : null,
    ลักษณะเรื่อง: thai(`docket.category.${docket.category}`),
    สิ่งที่แนบมา: files > 0 ? `${files} ไฟล์` : null,
    สถานะ: thai(`docket.state.${docket.state}`),
  })
  const people = accused.length > 0 ? [heading(thai('docket.accused')), ...lines(accused.map(withPost).join('\n'))] : []
  return [entry, ...people]
}

function indexOf(dossier: Dossier, rows: readonly StepTable[], files: readonly {subjectId: string}[]): DocumentBlock[] {
  if (rows.length === 0) return []
  const toRow = ({id, kind, accusedId, state, onDay, letter, paper}: StepTable, at: number) => {
    const {length} = files.filter(({subjectId}) => subjectId === id)
    const undone = state === 'done' ? '' : ` (${thai(`docket.stepState.${state}`)})`
    return [
      figure(String(at + 1)),
      cell(formatDay(onDay, 'th', 'short')),
      cell(stepName(dossier, kind, accusedId, thai) + undone),
      cell(letter ?? ''),
      cell([paper && 'เอกสาร', length > 0 && `${length} ไฟล์`].filter(Boolean).join(', ')),
    ]
  }
  const head = [figure('ที่'), ...['วันที่', 'การดำเนินการ', 'เลขที่', 'ในแฟ้ม'].map(cell)]
  return [heading('สารบัญการดำเนินการและเอกสาร'), {kind: 'table', head, rows: rows.map(toRow)}]
}

async function showCover(ctx: Ctx, deps: Deps): Promise<void> {
  const opened = await openDocket(ctx, deps)
  const {db} = deps
  const today = deps.clock.today()
  const {docket} = opened
  await recordSeen(deps, ctx.state.caller, async (tx) => dockets.tell(tx, docket, 'viewed'))
  const rows = await stepRowsOf(db, docket.id)
  const ids = rows.map(({id}) => id)
  const [own, files] = await Promise.all([
    filesOfRecord(db, docketSubject, docket.id),
    filesOfRecords(db, stepSubject, ids),
  ])
  const blocks = [...entryOf(opened, own.length), ...indexOf(opened, rows, files)]
  await showDocument(ctx, deps, 'integrity/resolution/cover', {
    title: `ใบปะหน้าแฟ้ม${thai(`docket.kind.${docket.kind}`)}`,
    crumbs: [],
    back: docketPath(docket.id),
    reference: docket.reference,
    office: await readSetting(db, 'office.name', today),
    document: shownDocument({opening: '', blocks, closing: `ข้อมูล ณ วันที่ ${longDay(today)}`}),
  })
}
