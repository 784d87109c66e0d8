import test from 'ava'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import type {StepDocument} from '#modules/integrity/step/step.ts'
import {buildStepContext, writeStep} from '#modules/integrity/step/step-write.ts'
import {linesToBlocks} from '#services/approvals'
import {parseDocumentHtml} from '#services/documents'
import {buildWordFile} from '#services/documents/word/word.ts'
import {renderWordPages, testIfLibreOfficeInstalled} from '../../../support/formats/word.ts'
import {setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'

testIfLibreOfficeInstalled(test)(
  'every page of each document type is marked secret at the top and bottom in Word',
  async (t) => {
    t.timeout(240_000)
    const {docket, bySystem, deps, officer} = await setUpComplaintCaseOffice(t)
    const {id, address: path} = await docket()
    const files: Uint8Array[] = []
    for (const form of ['order', 'letter', 'memo', 'record'] as const) {
      const blocks = linesToBlocks('ข้อความ\n'.repeat(60))
      const signers = form === 'record' ? ['ประธาน', 'กรรมการ', 'เลขานุการ'].map((post) => ['(นายสอบ สวน)', post]) : []
      const paper: StepDocument = {form, title: 'เรื่อง', to: 'ผู้รับ', opening: 'ด้วย', blocks, closing: 'จบ', signers}
      const step = await bySystem(async (tx) =>
        writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, id)), {kind: 'note', details: {}, paper}),
      )
      files.push(
        await buildWordFile(parseDocumentHtml((await officer.get(`${path}/steps/${step.id}/paper`)).text), form),
      )
    }
    for (const pages of renderWordPages(files)) {
      t.true(pages.length > 1)
      for (const page of pages) t.regex(page, /^ลับ\n[\s\S]*\nลับ\n?$/)
    }
  },
)
