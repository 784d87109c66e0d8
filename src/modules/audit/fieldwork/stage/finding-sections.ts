// Builds a form section for each finding, showing the finding's text and the agency's response above its fields.
import type {Deps, Translate} from '#core'
import {filesForMany} from '#services/files'
import {shownAnswer} from '../../follow-up/finding/answer/answer.page.ts'
import {answerFiles} from '../../follow-up/finding/answer/answer.ts'
import type {shownParts} from '../../follow-up/finding/finding.ts'
import type {FindingResponseTable, FindingTable} from '../../follow-up/finding/tables.ts'
import type {Section} from './stage-form.ts'

export type Answered = FindingTable & {response: FindingResponseTable | null; note?: string}

type Shown = {parts: readonly (typeof shownParts)[number][]; pathOf(id: string): string}

export async function findingSections(deps: Deps, findings: readonly Answered[], {parts, pathOf}: Shown, t: Translate) {
  const responseIds = findings.flatMap(({response}) => response?.id ?? [])
  const files = await filesForMany(deps, answerFiles, responseIds, t)
  return findings.map(
    (finding): Section => ({
      title: t('stage.finding', {number: finding.number, title: finding.title}),
      fields: [finding.id],
      note: finding.note ?? null,
      texts: parts.map((part) => ({label: t(`finding.field.${part}`), text: finding[part]})),
      response: finding.response && shownAnswer(finding.response, {finding, files}, t),
      links: [{label: t('stage.link.finding', {number: finding.number}), href: pathOf(finding.id)}],
    }),
  )
}

/** Attaches to each finding its latest response, or null if it has none. */
export const withResponses = <F extends FindingTable>(findings: readonly F[], all: readonly FindingResponseTable[]) =>
  findings.map((finding) => ({...finding, response: all.findLast(({findingId}) => findingId === finding.id) ?? null}))
