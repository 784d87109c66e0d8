// Builds a form section for each finding, showing the finding's text and the agency's response above its fields.
import type {Deps, Translate} from '#core'
import {listFileViewsByRecord} from '#services/files'
import {buildResponseView} from '../../follow-up/finding/answer/answer.page.ts'
import {responseFilesSubject} from '../../follow-up/finding/answer/answer.ts'
import type {displayedFindingParts} from '../../follow-up/finding/finding.ts'
import type {FindingResponseTable, FindingTable} from '../../follow-up/finding/tables.ts'
import type {StageFormSection} from './stage-form.ts'

export type FindingWithResponse = FindingTable & {
  response: FindingResponseTable | null
  note?: string
  agencyName?: string
}

type SectionOptions = {parts: readonly (typeof displayedFindingParts)[number][]; pathOf(id: string): string}

export async function buildFindingFormSections(
  deps: Deps,
  findings: readonly FindingWithResponse[],
  {parts, pathOf}: SectionOptions,
  t: Translate,
) {
  const responseIds = findings.flatMap(({response}) => response?.id ?? [])
  const files = await listFileViewsByRecord(deps, responseFilesSubject, responseIds, t)
  const namesAgencies = new Set(findings.map(({agencyId}) => agencyId)).size > 1
  return findings.map(
    (finding): StageFormSection => ({
      title: [t('stage.finding', {number: finding.number, title: finding.title}), namesAgencies && finding.agencyName]
        .filter(Boolean)
        .join(' · '),
      fields: [finding.id],
      note: finding.note ?? null,
      texts: parts.map((part) => ({label: t(`finding.field.${part}`), text: finding[part]})),
      response: finding.response && buildResponseView(finding.response, {finding, files}, t),
      links: [{label: t('stage.link.finding', {number: finding.number}), href: pathOf(finding.id)}],
    }),
  )
}

/** Attaches to each finding its latest response, or null if it has none. */
export const withLatestResponses = <F extends FindingTable>(
  findings: readonly F[],
  all: readonly FindingResponseTable[],
) =>
  findings.map((finding) => ({...finding, response: all.findLast(({findingId}) => findingId === finding.id) ?? null}))
