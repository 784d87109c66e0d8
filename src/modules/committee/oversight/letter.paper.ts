// The printed letter in which a good governance committee gives advice or reports what a visit found.

import {type Deps, type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {officeNames, postOf} from '#services/approvals'
import {type DocumentTemplate, shippedBody, shownDocument} from '#services/documents'
import {type Day, formatDay, typedBlocks} from '#thai'
import {seatedName} from '../committee/chair.ts'
import {afterWord, secretariatOf} from '../committee/committee.ts'
import {agencyHead} from './letter.page.ts'
import {type LetterWithProject, letterWithProject} from './letter.store.ts'
import {isDraftLetter, type LetterWithDocument, letterDocumentKind, letterPrintPath} from './letter.ts'
import {projects} from './oversight.store.ts'
import {projectPath, projectSubject} from './oversight.ts'
import type {OversightLetterTable, OversightProjectTable} from './tables.ts'

const thai = translator('th')
const longDay = (day: Day): string => formatDay(day, 'th', 'long')
const projectTitle = (name: string): string => (name.startsWith('โครงการ') ? name : `โครงการ${name}`)

const shippedAdvice = `
  ด้วย{คณะกรรมการ} ได้สอดส่อง{โครงการ} ของ{หน่วยงานเจ้าของโครงการ} ตามแผนการสอดส่องประจำปีงบประมาณ พ.ศ. {ปีงบประมาณ} แล้วมีข้อเสนอแนะ ดังนี้
  {ข้อความ}
  จึงเรียนมาเพื่อโปรดพิจารณาดำเนินการ และแจ้งผลให้คณะกรรมการทราบ{กำหนดตอบ}`

const shippedNotice = `
  ด้วย{คณะกรรมการ} ได้ลงพื้นที่สอดส่อง{โครงการ} ของ{หน่วยงานเจ้าของโครงการ} เมื่อวันที่ {วันที่ลงพื้นที่} {สิ่งที่พบ} โดยมีรายละเอียด ดังนี้
  {ข้อความ}
  จึงเรียนมาเพื่อโปรดพิจารณาดำเนินการตามอำนาจหน้าที่ และแจ้งผลให้คณะกรรมการทราบ{กำหนดตอบ}`

function letterBody({letter, project, committee, visit}: LetterWithProject) {
  return shippedBody({
    kind: visit ? 'oversight-notice' : 'oversight-advice',
    unitId: project.unitId,
    shipped: visit ? shippedNotice : shippedAdvice,
    required: {
      โครงการ: projectTitle(project.name),
      ข้อความ: typedBlocks(letter.text),
      กำหนดตอบ: letter.dueOn ? `ภายในวันที่ ${longDay(letter.dueOn)}` : '',
      ...(visit && {
        วันที่ลงพื้นที่: longDay(visit.visitedOn),
        สิ่งที่พบ: visit.found === 'nothing' ? '' : `และ${thai(`oversight.found.${visit.found}`)}`,
      }),
    },
    optional: {
      คณะกรรมการ: afterWord(committee.name),
      หน่วยงานเจ้าของโครงการ: afterWord(project.agency),
      ปีงบประมาณ: String(project.fiscalYear),
    },
  })
}

/** Returns the post that the letter is addressed to. The title of an outside agency's head is not recorded. */
async function addresseePost(
  deps: Deps,
  db: Reader,
  {letter, project}: Pick<LetterWithProject, 'letter' | 'project'>,
): Promise<string> {
  const names = await officeNames(deps, db, letter.ownerUnitId ?? project.unitId)
  if (letter.addressee === 'governor') return postOf('governor', names)
  return letter.ownerUnitId ? postOf('unit-head', names) : agencyHead(project, thai)
}

export const oversightLetter: DocumentTemplate = {
  name: letterDocumentKind,
  view: 'committee/resolution/letter',
  async draw(deps, db, id) {
    const found = await letterWithProject(db, id)
    if (!found) return null
    const {letter, project, committee, visit} = found
    const sent = isDraftLetter(letter) ? null : letter
    const {document, wording} = letterBody(found)
    const model = {
      title: `${visit ? 'แจ้งผล' : 'ข้อเสนอแนะจาก'}การสอดส่อง${projectTitle(project.name)}`,
      crumbs: [],
      back: projectPath(project.id),
      secrecy: null,
      letter: sent?.letter ?? null,
      office: committee.name,
      date: sent && longDay(sent.sentOn),
      to: await addresseePost(deps, db, found),
      enclosure: null,
      document: shownDocument(document),
      signerName: await seatedName(db, committee.id, ['chair'], sent?.sentOn ?? deps.clock.today()),
      signer: thai('resolutionLetter.signer', {committee: afterWord(committee.name)}),
      responsibleUnit: secretariatOf(committee.name),
    }
    return {model, wording, named: [{kind: 'Committee', id: committee.id, name: committee.name}]}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {letter, committee} = orNotFound(await letterWithProject(db, id))
    const {unitId} = await projects.require(db, ability, letter.projectId, 'edit')
    return {
      record: {subject: projectSubject, subjectId: letter.projectId, unitId},
      href: letterPrintPath(letter),
      stage: isDraftLetter(letter) && committee.closedOn === null ? 'draft' : 'frozen',
    }
  },
  // Letters without an archived edition were written outside the program, so their wording is unknown.
  unkept: async () => [],
}

/** Adds to a draft the addressee that its print page shows. */
export async function draftWithDocument(
  deps: Deps,
  letter: OversightLetterTable,
  project: OversightProjectTable,
): Promise<LetterWithDocument> {
  return {...letter, document: {to: await addresseePost(deps, deps.db, {letter, project}), signerChanges: null}}
}
