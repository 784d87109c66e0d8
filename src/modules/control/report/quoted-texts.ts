// Keeps the agencies' texts that the province's ปค.4 quotes up to date. The secretary edits that form freely, so each
// merge stores a fingerprint of every quotation, by which the next merge recognises the ones that she has not edited.
import {hash} from 'node:crypto'
import {cleanLines} from '#thai'
import {mapControlComponents} from '../control.ts'
import {type ControlFormRow, joinNonEmptyLines} from '../sheet.ts'
import type {AssessmentTable, ControlComponents, ReportTable} from '../tables.ts'
import {parseMergedReport, type QuotedAssessment} from './report.ts'

type Component = keyof ControlComponents
type SubmittedAssessment = AssessmentTable & {agency: string}
type ReportWithAssessments = ReportTable & {sent: SubmittedAssessment[]; lines: ControlFormRow[]}

/** An agency's change to a text that the secretary has edited. `text` is null if the agency no longer submits one. */
type UnappliedChange = {assessmentId: string; agency: string; component: Component; text: string | null}

/** Returns null if there is no text. An agency that sent its assessment by letter may have none in Mukda. */
const quote = (assessment: SubmittedAssessment | undefined, name: Component): string | null =>
  assessment?.[name] ? cleanLines(`${assessment.agency}: ${assessment[name]}`) : null

/** Returns a quotation's length and hash. A copy of all quotations could exceed what a database server accepts. */
const toFingerprint = (quotation: string | null) => quotation && `${quotation.length}:${hash('sha256', quotation)}`
const unknownFingerprint = '0:'

export const fingerprintAssessments = (sent: readonly SubmittedAssessment[]): QuotedAssessment[] =>
  sent.map((assessment) => ({
    assessmentId: assessment.id,
    agency: assessment.agency,
    fingerprints: mapControlComponents((name) => toFingerprint(quote(assessment, name))),
  }))

/** Lists the assessments of the last merge. Without stored fingerprints, they are known only by their rows. */
function listQuotedAssessments(report: ReportWithAssessments): QuotedAssessment[] {
  const merged = parseMergedReport(report)
  if (!merged || merged.quoted) return merged?.quoted ?? []
  if (report.state !== 'collecting') return fingerprintAssessments(report.sent)
  const rows = [...merged.rows, ...report.lines.filter(({id}) => merged.leftOut.includes(id))]
  const fingerprints = mapControlComponents(() => unknownFingerprint)
  const agencies = new Map(rows.map(({assessmentId, agency = ''}) => [assessmentId, agency]))
  return [...agencies].map(([assessmentId, agency]) => ({assessmentId, agency, fingerprints}))
}

/** Splits a text around an unedited quotation, which fills whole lines. Returns null if the text has none. */
function splitAtQuotation(text: string, agency: string, fingerprint: string | null): [string, string] | null {
  if (fingerprint === null) return null
  const lines = `\n${text}\n`
  const opening = `\n${cleanLines(agency)}:`
  for (let at = lines.indexOf(opening); at >= 0; at = lines.indexOf(opening, at + 1)) {
    const end = at + 1 + Number.parseInt(fingerprint, 10)
    if (lines[end] === '\n' && toFingerprint(lines.slice(at + 1, end)) === fingerprint)
      return [lines.slice(1, at), lines.slice(end + 1, -1)]
  }
  return null
}

/**
 * Applies to the province's texts what the agencies have changed since the last merge. A new text is appended. A
 * corrected or withdrawn text is replaced or removed, unless the secretary has edited it.
 * @returns the texts, the agencies whose outdated text was found, and the changes that the secretary must make herself
 */
export function updateQuotations(report: ReportWithAssessments, current: ControlComponents = report) {
  const previous = new Map(listQuotedAssessments(report).map((each) => [each.assessmentId, each]))
  const submitted = new Map(report.sent.map((each) => [each.id, each]))
  const outdated = new Set<string>()
  const unapplied: UnappliedChange[] = []
  const texts = mapControlComponents((component) => {
    let text = current[component] ?? ''
    for (const assessmentId of new Set([...previous.keys(), ...submitted.keys()])) {
      const before = previous.get(assessmentId)
      const now = submitted.get(assessmentId)
      const agency = now?.agency ?? before?.agency ?? ''
      const quotation = quote(now, component)
      const oldFingerprint = before?.fingerprints[component] ?? null
      const newFingerprint = toFingerprint(quotation)
      if (oldFingerprint === newFingerprint) continue
      const isOldTextKnown = oldFingerprint !== null && oldFingerprint !== unknownFingerprint
      const around = splitAtQuotation(text, before?.agency ?? agency, oldFingerprint)
      if (around) {
        text = joinNonEmptyLines(around[0], quotation, around[1])
        outdated.add(agency)
      } else if (!isOldTextKnown && splitAtQuotation(text, agency, newFingerprint)) continue
      else if (oldFingerprint === null) text = joinNonEmptyLines(text, quotation)
      else unapplied.push({assessmentId, agency, component, text: now?.[component] ?? null})
    }
    return text
  })
  return {texts, outdated: [...outdated], unapplied}
}
