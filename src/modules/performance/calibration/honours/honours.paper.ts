// The official announcement that publishes the names of the officials with top appraisal ratings.

import {directoryOn} from '#modules/personnel'
import {cell, figure, heading, holderName, officeNames, postOf, text} from '#services/approvals'
import {type DocumentBlock, type DocumentTemplate, shippedBody, shownDocument, unarchivedIn} from '#services/documents'
import {formatNumber} from '#thai'
import {requireRoundAuthor} from '../../round/announcement.paper.ts'
import {periodName} from '../../round/round.paper.ts'
import {type RoundRow, roundById} from '../../round/round.store.ts'
import {schemeOf} from '../../round/round.ts'
import {honoursSheet} from './honours.page.ts'
import {countUntold, honouredNames, honoursOf} from './honours.store.ts'
import {honoursPrintPath, publishedGrades} from './honours.ts'

const shipped = `
  ตามที่{หน่วยงาน}ได้ดำเนิน{ชื่อการประเมิน}ของ{ผู้รับการประเมิน} {รอบการประเมิน} นั้น
  เพื่อยกย่องชมเชยและสร้างแรงจูงใจในการปฏิบัติงาน จึงประกาศรายชื่อผู้มีผลการประเมินระดับดีเด่นและดีมาก ดังนี้
  {รายชื่อ}
  {ร้อยละที่ใช้เลื่อนเงินเดือน}
  {ผู้ที่ยังไม่ได้รับแจ้งผล}
  จึงประกาศมาให้ทราบโดยทั่วกัน`

type Lists = ReturnType<typeof honoursSheet> & {untold: string | null}

function honoursBody(round: RoundRow, {grades, percents, untold}: Lists) {
  const {about, people} = schemeOf(round)
  const head = [figure('ที่'), cell('ชื่อและนามสกุล'), cell('ตำแหน่ง'), cell('หน่วยงาน')]
  const tables = grades.flatMap(({grade, rows: officials}): DocumentBlock[] => {
    const rows = officials.map(({at, name, position, unit}) => [
      figure(String(at)),
      cell(name),
      cell(position ?? ''),
      cell(unit),
    ])
    return [heading(grade), rows.length > 0 ? {kind: 'table', head, rows} : text('ไม่มี')]
  })
  return shippedBody({
    kind: 'appraisal-honours',
    unitId: round.unitId,
    shipped,
    required: {
      รอบการประเมิน: periodName(round),
      รายชื่อ: tables,
      ร้อยละที่ใช้เลื่อนเงินเดือน:
        percents.length > 0 ? [heading('ร้อยละของฐานในการคำนวณที่ใช้เลื่อนเงินเดือน'), ...percents.map(text)] : [],
      ผู้ที่ยังไม่ได้รับแจ้งผล: untold ?? '',
    },
    optional: {หน่วยงาน: round.unitName, ชื่อการประเมิน: about.th, ผู้รับการประเมิน: people.th},
  })
}

/** The document template for the announcement of top ratings. A document is identified by the ID of its round. */
export const honoursList: DocumentTemplate = {
  name: 'appraisal-honours',
  view: 'performance/round/print',
  async draw(deps, db, roundId, on) {
    const round = await roundById(db, roundId)
    const honours = await honoursOf(db, roundId)
    if (!round || (!honours && round.toldOn === null)) return null
    const names = new Map<string, Awaited<ReturnType<typeof honouredNames>>>()
    for (const grade of publishedGrades)
      names.set(grade, await honouredNames(db, {roundId, grade, after: null, limit: null}))
    const sheet = honoursSheet({round, honours, directory: await directoryOn(db, on)}, names)
    const count = await countUntold(db, roundId)
    const untold = count > 0 ? `ทั้งนี้ ไม่รวมผู้ที่ยังไม่ได้รับแจ้งผลการประเมิน ${formatNumber(count)} คน` : null
    const {document, wording} = honoursBody(round, {...sheet, untold})
    const office = round.unitKind === 'province' ? 'governor' : 'unit-head'
    const model = {
      ...sheet,
      untold,
      head: `ประกาศ${round.unitName}`,
      // The announcement is printed without a number, but API clients still receive the register number in this field.
      numberLine: honours ? `ที่ ${honours.number.replace(/^ที่\s*/, '')}` : null,
      subject: `รายชื่อ${schemeOf(round).people.th}ผู้มีผลการประเมินระดับดีเด่นและดีมาก ${periodName(round)}`,
      document: shownDocument(document),
      announcedOn: honours?.publishedOn ?? null,
      signer: postOf(office, await officeNames(deps, db, round.unitId, on)),
      signerName: await holderName(deps, db, office, round.unitId, honours?.publishedOn),
      signedAs: [],
    }
    return {model, wording, named: []}
  },
  async requireAuthor(deps, db, caller, roundId) {
    const {record} = await requireRoundAuthor(deps, db, caller, roundId)
    return {record, href: honoursPrintPath(roundId), stage: (await honoursOf(db, roundId)) ? 'frozen' : 'draft'}
  },
  unkept: unarchivedIn('appraisal-honours', 'appraisalHonours', 'publishedOn', {}, 'roundId'),
}
