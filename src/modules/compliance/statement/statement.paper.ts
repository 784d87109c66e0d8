// Builds the printed compliance statement, and the approval request for signing it.
import {canSome, type Deps, type Reader, translator} from '#core'
import {type ApprovalKind, findExpectedSigner, listDecisionSteps, listRecordDecisions} from '#services/approvals'
import {type DocumentTemplate, readSignatureLines, toBlockViews} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {compliancePaths} from '../addresses.ts'
import {loadUnitNamesById} from '../result-list.store.ts'
import {applyStatementDecision, proposeStatementEdition, undoStatementSignature} from './edition.actions.ts'
import {statementEditionById} from './edition.store.ts'
import {
  editionPath,
  formatStatementEditionTitle,
  type StatementEdition,
  statementDocumentType,
  statementSubject,
} from './edition.ts'
import {loadOfficeWideStatementFigures} from './figures.ts'
import {listRulesWithChangedCounts} from './rule-report.ts'
import {readStatementFigures, type StatementFigures} from './statement.ts'
import {buildStatementText, readStatementText, type StatementText} from './statement-text.ts'

const t = translator('th')

export const statementPrintViewName = 'compliance/statement/print'

type SheetHead = {
  kind: 'statement' | 'extract' | 'annex'
  title: string
  author: string
  back?: string
  edition?: number
  signature?: string[]
  signedOn?: Day | null
}

export function buildPrintedStatement(
  figures: StatementFigures,
  {office, summary, details, annex}: StatementText,
  head: SheetHead,
) {
  const {
    kind,
    title,
    author,
    back = compliancePaths.year(figures.year),
    edition = 1,
    signature = [],
    signedOn = null,
  } = head
  return {
    title,
    crumbs: [],
    back,
    kind,
    name: t(`statement.name.${kind}`),
    secrecy: kind === 'annex' ? 'ลับ' : null,
    year: figures.year,
    editionName: edition > 1 ? t('statement.edition', {edition}) : null,
    office,
    author,
    asOf: formatDay(figures.asOf, 'th', 'long'),
    date: formatDay(figures.countedOn, 'th', 'long'),
    signature,
    signedOn: signedOn && formatDay(signedOn, 'th', 'long'),
    blocks: toBlockViews([...summary, ...details]),
    annex: toBlockViews(annex),
  }
}

/**
 * Returns the figures for one edition of the compliance statement. A submitted edition uses the figures saved at
 * submission, and a draft uses current data.
 */
export const loadStatementEditionFigures = async (
  deps: Deps,
  db: Reader,
  {figures, fiscalYear}: StatementEdition,
): Promise<StatementFigures> =>
  figures ? readStatementFigures(figures) : loadOfficeWideStatementFigures(deps, db, fiscalYear)

/**
 * Compares the figures saved with an edition of the compliance statement against today's figures, and lists the
 * differences. A draft has no saved figures, so its list is empty.
 */
export async function compareEditionWithRecords(deps: Deps, db: Reader, row: StatementEdition, lang: 'th' | 'en') {
  if (!row.figures) return []
  const frozen = readStatementFigures(row.figures)
  const current = await loadOfficeWideStatementFigures(deps, db, row.fiscalYear, frozen.countsRoundsOnce ?? false)
  return listRulesWithChangedCounts(frozen, current, lang)
}

async function signatureOf(deps: Deps, db: Reader, {id, state, unitId}: StatementEdition): Promise<string[]> {
  const [request] = state === 'signed' ? await listRecordDecisions(db, statementSubject, id) : []
  const step = request && (await listDecisionSteps(db, request.id)).findLast(({outcome}) => outcome === 'approve')
  if (!step?.signature)
    return (await findExpectedSigner(deps, db, {matter: statementDocumentType, subjectId: id, unitId})).lines
  return [...readSignatureLines(step.signature), ...(step.onPaper === 1 ? [] : ['ลงนามในระบบ'])]
}

async function editionSheet(deps: Deps, db: Reader, row: StatementEdition, signature: string[]) {
  const {id, edition, document, unitId, signedOn, recordedByName: author} = row
  const figures = await loadStatementEditionFigures(deps, db, row)
  const text = document
    ? readStatementText(document)
    : buildStatementText(figures, row, (await loadOfficeNames(deps, db, unitId)).office)
  const title = formatStatementEditionTitle(row, t)
  return buildPrintedStatement(figures, text, {
    kind: 'statement',
    title,
    author,
    back: editionPath(id),
    edition,
    signature,
    signedOn,
  })
}

export const statementDocument: DocumentTemplate = {
  name: statementDocumentType,
  view: statementPrintViewName,
  async draw(deps, db, id) {
    const row = await statementEditionById(db, id)
    return row ? {model: await editionSheet(deps, db, row, await signatureOf(deps, db, row)), named: []} : null
  },
  unkept: async () => [],
}

const governor = {office: 'governor', kind: 'decision'} as const
const chief = {office: 'head-of-office', kind: 'opinion'} as const

export const statementApproval: ApprovalKind = {
  label: 'statement.one',
  subject: statementSubject,
  routes: [
    {id: 'through-chief', label: 'statement.route.throughChief', steps: [chief, governor]},
    {
      id: 'through-deputy',
      label: 'statement.route.throughDeputy',
      steps: [chief, {office: 'deputy-governor', kind: 'opinion'}, governor],
    },
    {id: 'governor', label: 'statement.route.governor', steps: [governor]},
  ],
  href: editionPath,
  async draw(db, id) {
    const row = await statementEditionById(db, id)
    if (!row?.document) return null
    const {summary, details, annex} = readStatementText(row.document)
    const title = formatStatementEditionTitle(row, t)
    return {
      unitId: row.unitId,
      unitName: (await loadUnitNamesById(db, [row.unitId])).get(row.unitId) ?? '',
      title,
      amount: null,
      // The statement's figures are stored with the edition, and `drifted` compares them.
      facts: {ปีงบประมาณ: row.fiscalYear, ฉบับที่: row.edition},
      document: {
        opening: `ด้วยได้จัดทำ${title} เสร็จแล้ว มีสาระสำคัญ ดังนี้`,
        blocks: summary,
        closing: 'จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบโปรดลงนามในรายงานที่แนบมาพร้อมนี้',
        attached: [...details, ...annex],
      },
    }
  },
  // The statement says on which date its figures were counted, so later changes normally do not prevent signing it. The
  // exception is a statement for a finished year, if more breaches have been found for that year since.
  async drifted(deps, db, {subjectId}) {
    const row = await statementEditionById(db, subjectId)
    if (!row?.figures || (await loadStatementEditionFigures(deps, db, row)).source === 'standing') return []
    return (await compareEditionWithRecords(deps, db, row, 'th'))
      .filter(({hasMoreBreaches}) => hasMoreBreaches)
      .map(({text}) => ({key: 'decision.difference.inRecords', values: {text}}))
  },
  async warnings(deps, id, lang) {
    const row = await statementEditionById(deps.db, id)
    const differences = row ? await compareEditionWithRecords(deps, deps.db, row, lang) : []
    return differences.map(({text}) => `${translator(lang)('statement.differs.title')} · ${text}`)
  },
  async toSign(db, id, signature, _caller, deps) {
    const row = await statementEditionById(db, id)
    return row ? {view: statementPrintViewName, model: await editionSheet(deps, db, row, signature)} : null
  },
  separateAnnex: (ability, id) =>
    canSome(ability, 'inspect', statementSubject)
      ? {label: 'statement.annex.open', href: `${editionPath(id)}/annex/print`}
      : null,
  printed: statementDocument,
  async earliestDay(db, id) {
    const figures = (await statementEditionById(db, id))?.figures
    return figures ? readStatementFigures(figures).countedOn : undefined
  },
  propose: proposeStatementEdition,
  ended: applyStatementDecision,
  reopen: undoStatementSignature,
}
