// The printed letter in which a good governance committee gives advice or reports what a visit found.

import {type Deps, type Reader, translator} from '#core'
import {orNotFound} from '#lib'
import {
  buildBodyFromStandardWording,
  type DocumentTemplate,
  loadLetterFieldChanges,
  toDocumentView,
} from '#services/documents'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import {type Day, formatDay, parseTextIntoBlocks} from '#thai'
import {formatSecretariatName, prependSpaceIfAbbreviated} from '../committee/committee.ts'
import {loadCommitteeLetterSigning} from '../committee/letter-signing.ts'
import {agencyHeadLabel} from './letter.page.ts'
import {findLetterWithProject, type LetterWithProject} from './letter.store.ts'
import {
  isDraftLetter,
  type LetterWithDocument,
  letterDocumentKind,
  letterPrintPath,
  oversightLetterPath,
} from './letter.ts'
import {oversightProjects} from './oversight.store.ts'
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
  return buildBodyFromStandardWording({
    kind: visit ? 'oversight-notice' : 'oversight-advice',
    unitId: project.unitId,
    shipped: visit ? shippedNotice : shippedAdvice,
    required: {
      โครงการ: projectTitle(project.name),
      ข้อความ: parseTextIntoBlocks(letter.text),
      กำหนดตอบ: letter.dueOn ? `ภายในวันที่ ${longDay(letter.dueOn)}` : '',
      ...(visit && {
        วันที่ลงพื้นที่: longDay(visit.visitedOn),
        สิ่งที่พบ: visit.found === 'nothing' ? '' : `และ${thai(`oversight.found.${visit.found}`)}`,
      }),
    },
    optional: {
      คณะกรรมการ: prependSpaceIfAbbreviated(committee.name),
      หน่วยงานเจ้าของโครงการ: prependSpaceIfAbbreviated(project.agency),
      ปีงบประมาณ: String(project.fiscalYear),
    },
  })
}

/**
 * Returns the job title to which the letter is addressed. For an agency that is not a unit in Mukda, the exact title of
 * its head is unknown.
 */
async function addresseePost(
  deps: Deps,
  db: Reader,
  {letter, project}: Pick<LetterWithProject, 'letter' | 'project'>,
): Promise<string> {
  const names = await loadOfficeNames(deps, db, letter.ownerUnitId ?? project.unitId)
  if (letter.addressee === 'governor') return formatOfficePosition('governor', names)
  return letter.ownerUnitId ? formatOfficePosition('unit-head', names) : agencyHeadLabel(project, thai)
}

/** Loads the signers of a letter. The committee oversees the province's offices, so none of them signs for it. */
export const loadOversightLetterSigning = (
  deps: Deps,
  db: Reader,
  {id: committeeId, name: committeeName}: {id: string; name: string},
  unitId: string,
  day?: Day,
) => loadCommitteeLetterSigning(deps, db, {committeeId, committeeName, unitId, usual: 'chair', hasOffices: false, day})

export const oversightLetterTemplate: DocumentTemplate = {
  name: letterDocumentKind,
  view: 'committee/resolution/letter',
  async draw(deps, db, id) {
    const found = await findLetterWithProject(db, id)
    if (!found) return null
    const {letter, project, committee, visit} = found
    const sent = isDraftLetter(letter) ? null : letter
    const {document, wording} = letterBody(found)
    const signing = await loadOversightLetterSigning(deps, db, committee, project.unitId, sent?.sentOn)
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
      document: toDocumentView(document),
      ...signing.model,
      responsibleUnit: formatSecretariatName(committee.name),
    }
    return {model, wording, signing, named: [{kind: 'Committee', id: committee.id, name: committee.name}]}
  },
  async requireAuthor(_, db, {ability}, id) {
    const {letter, committee} = orNotFound(await findLetterWithProject(db, id))
    const {unitId} = await oversightProjects.require(db, ability, letter.projectId, 'edit')
    return {
      record: {subject: projectSubject, subjectId: letter.projectId, unitId},
      href: letterPrintPath(letter),
      signatureForm: oversightLetterPath(letter),
      stage: isDraftLetter(letter) && committee.closedOn === null ? 'draft' : 'frozen',
    }
  },
  // Letters without an archived edition were written outside the program, so their wording is unknown.
  unkept: async () => [],
}

/** Adds to a draft the addressee that its print page shows. */
export async function addAddresseeToDraftLetter(
  deps: Deps,
  letter: OversightLetterTable,
  project: OversightProjectTable,
): Promise<LetterWithDocument> {
  const [edited] = await loadLetterFieldChanges(deps.db, {kind: letterDocumentKind, subjectId: letter.id})
  const to = edited?.to ?? (await addresseePost(deps, deps.db, {letter, project}))
  return {...letter, document: {to, signerChanges: null}}
}
