import test from 'ava'
import {transact} from '#core'
import {auditNoticeLetter} from '#modules/audit/fieldwork/engagement/notice.page.ts'
import {buildDeadlineCorrection, draftReportLetter} from '#modules/audit/fieldwork/report/draft-letter.page.ts'
import {archiveCorrectedLetter, listDocumentEditions, loadDocumentEdition, parseDocumentHtml} from '#services/documents'
import {hashDocumentText} from '#services/documents/layout/same-content.ts'
import {consoleCaller} from '../support/console.ts'
import {openReleasedDatabase, upgradeTestDatabase} from '../support/releases/released.ts'
import {releasedFormats} from '../support/releases/released-formats.ts'

// Format 1 had no archive.
for (const format of releasedFormats.slice(1))
  test.serial(`a correction changes only the number and dates of an audit letter from format ${format}`, async (t) => {
    const deps = await upgradeTestDatabase(await openReleasedDatabase(t, format))
    const {db} = deps
    const engagements = await db.selectFrom('engagement').selectAll().execute()
    const corrected = new Set<string>()
    for (const {id, responseDueOn} of engagements)
      for (const template of [auditNoticeLetter, draftReportLetter]) {
        const last = (await listDocumentEditions(db, template.name, id)).at(-1)
        if (!last) continue
        const deadline =
          template === draftReportLetter ? buildDeadlineCorrection(responseDueOn, '2031-03-01') : undefined
        const correction = {letter: 'มห 9999', sentOn: '2031-01-02', deadline, reason: 'พิมพ์ผิด'}
        await transact(deps, await consoleCaller(deps), async (tx) => {
          await archiveCorrectedLetter(tx, deps, template, id, correction)
          tx.record({type: 'audit.engagement.corrected', subject: 'Engagement', subjectId: id})
        })
        const before = await loadDocumentEdition(db, template.name, id, last.edition)
        const {sheet} = await loadDocumentEdition(db, template.name, id, last.edition + 1)
        for (const text of ['ที่ มห 9999<', '>2 มกราคม 2574<', deadline?.to ?? '']) t.true(sheet.includes(text), text)
        const restored = deadline ? sheet.replace(deadline.to, deadline.from) : sheet
        t.is(hashDocumentText(parseDocumentHtml(restored)), hashDocumentText(parseDocumentHtml(before.sheet)))
        corrected.add(template.name)
      }
    t.is(corrected.size, 2)
  })
