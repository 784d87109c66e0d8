// หนังสือเชิญประชุม: the letter that calls the members to a meeting, or tells them that it is postponed.

import {officeNames} from '#services/approvals'
import {type DocumentTemplate, unarchivedIn} from '#services/documents'
import {formatDay} from '#thai'
import {allItems} from '../agenda/agenda-item.store.ts'
import {seatedName, secretaries} from '../committee/chair.ts'
import {afterWord} from '../committee/committee.ts'
import {recalledOf} from '../room/sitting.ts'
import {committeeOf, documentHead, secrecyMark} from './agenda.paper.ts'
import {type MeetingRow, meetingById} from './meeting.store.ts'
import {meetingPath} from './meeting.ts'

export const invitation: DocumentTemplate = {
  name: 'invitation',
  view: 'committee/resolution/letter',
  async draw(deps, db, id) {
    const row = await meetingById(db, id)
    if (!row) return null
    const {office} = await officeNames(deps, db, row.unitId)
    const signerName = await seatedName(db, row.committeeId, secretaries, row.noticeSentOn ?? deps.clock.today())
    const sheet = invitationSheet(row, office, secrecyMark(await allItems(db, id)))
    return {model: {...sheet, signerName}, named: [committeeOf(row)]}
  },
  unkept: unarchivedIn('invitation', 'meeting', 'noticeSentOn'),
}

function invitationSheet(row: MeetingRow, office: string, secrecy: string | null) {
  const {nth, when, where} = documentHead(row)
  const committee = afterWord(row.committeeName)
  return {
    title: `${row.postponedFrom === null ? 'ขอเชิญประชุม' : 'ขอเลื่อนการประชุม'}${committee} ${nth}`,
    crumbs: [],
    back: meetingPath(row.id),
    // it encloses the papers of secret items
    secrecy,
    letter: row.noticeLetter,
    office,
    date: row.noticeSentOn === null ? null : formatDay(row.noticeSentOn, 'th', 'long'),
    to: 'กรรมการทุกท่าน',
    enclosure: 'ระเบียบวาระการประชุมและเอกสารประกอบ จำนวน 1 ชุด',
    opening:
      row.postponedFrom === null
        ? `ด้วยจะมีการประชุม${committee} ${nth} ใน${when} ${where} ตามระเบียบวาระการประชุมที่ส่งมาพร้อมนี้`
        : `ตามที่ได้เชิญประชุม${committee} ในวันที่ ${formatDay(row.postponedFrom, 'th', 'long')} นั้น เนื่องจาก${row.postponeReason ?? ''} จึงขอเลื่อนการประชุมเป็น${when} ${where} ตามระเบียบวาระการประชุมที่ส่งมาพร้อมนี้`,
    resolved: isRecalled(row) ? [smallerQuorum] : [],
    asked: [
      'จึงเรียนมาเพื่อโปรดเข้าร่วมประชุมตามวันและเวลาดังกล่าว หากไม่สามารถเข้าร่วมประชุมได้ โปรดแจ้งเหตุผลให้เลขานุการทราบก่อนวันประชุม',
    ],
    signer: `เลขานุการ${committee}`,
  }
}

/**
 * A meeting called again for want of a quorum needs only a third of the members, but only if this letter says so
 * (MT-02).
 */
const isRecalled = (row: MeetingRow): boolean => recalledOf(row.state === 'draft' ? {...row, recallStated: 1} : row)

const smallerQuorum =
  'การประชุมครั้งนี้เป็นการเรียกประชุมใหม่เพราะครั้งก่อนไม่ครบองค์ประชุม หากมีกรรมการมาประชุมไม่น้อยกว่าหนึ่งในสามของจำนวนกรรมการทั้งหมด ให้ถือเป็นองค์ประชุม ตามมาตรา 79 วรรคสอง แห่งพระราชบัญญัติวิธีปฏิบัติราชการทางปกครอง พ.ศ. 2539'
