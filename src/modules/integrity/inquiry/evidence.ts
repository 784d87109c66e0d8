// The docket step that records documents and objects as evidence. Each file is stored with the hash of its content as
// received.
import {sanitiseFileName} from '#lib/file-kinds'
import {headingBlock, textBlock} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {isFinalDocketState} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import * as ask from '../step/ask.ts'
import {formatDocketDocumentDate} from '../step/paper.ts'
import {defineStepKind, markStepAsOptionalIf} from '../step/step.ts'
import {filterStepsByKind} from './members.ts'

export const evidenceStep = defineStepKind({
  kind: 'evidence',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when: ({docket}) => markStepAsOptionalIf(docket.kind === 'complaint' && !isFinalDocketState(docket.state)),
  words: 'optional',
  files: 'optional',
  own: ['onDay', 'words'],
  asks: () => ({
    item: ask.text(500),
    from: ask.text(500),
    form: ask.singleChoice(ask.translatedChoices('inquiry.form', ['original', 'copy', 'electronic', 'thing'])),
  }),
  details(_at, {item, from, form, uploads}, refuse) {
    if (form === 'electronic' && uploads.length === 0) refuse('files', 'docket.problem.noFile')
    const files = uploads.map(({name, content}) => ({name: sanitiseFileName(name), sha256: content.sha256}))
    return {item, from, files}
  },
  says: (_at, {details}, answers) => [
    ...answers,
    ...(details.files ?? []).map((file) => ({label: 'inquiry.evidence.hash', value: `${file.sha256} (${file.name})`})),
  ],
})

/** Builds the report blocks that list the people who gave statements and each piece of evidence. */
export function buildEvidenceBlocks(dossier: Dossier): DocumentBlock[] {
  const heard = filterStepsByKind(dossier, 'statement').map(({onDay, accusedId, details}, at) => {
    const name = details.witness?.name ?? dossier.accused.find(({id}) => id === accusedId)?.name ?? ''
    return textBlock(
      `${at + 1}. ${name} ${details.of === 'witness' ? 'พยาน' : 'ผู้ถูกกล่าวหา'} ให้ถ้อยคำเมื่อวันที่ ${formatDocketDocumentDate(onDay)}`,
    )
  })
  const received = filterStepsByKind(dossier, 'evidence').flatMap(
    ({onDay, details: {item = '', from = '', files = []}}, at): DocumentBlock[] => [
      textBlock(`${at + 1}. ${item} ได้มาจาก ${from} เมื่อวันที่ ${formatDocketDocumentDate(onDay)}`),
      ...files.map(({name, sha256}) => textBlock(`ไฟล์ ${name} ค่า SHA-256\n${sha256}`)),
    ],
  )
  return [
    ...(heard.length > 0 ? [headingBlock('ผู้ให้ถ้อยคำ'), ...heard] : []),
    ...(received.length > 0 ? [headingBlock('พยานเอกสารและพยานวัตถุ'), ...received] : []),
  ]
}
