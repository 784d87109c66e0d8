import type {ResultViewContext} from '../result-view.ts'
import {getBuiltInLegalFacts, type LegalFact} from './legal-source.ts'

type Language = Pick<ResultViewContext, 'lang' | 't'>

/**
 * Each statement of law has a certainty level. These levels mean that nobody is known to have checked the statement
 * against a source document.
 */
const unreadCertainties: readonly LegalFact['certainty'][] = ['recalled', 'doubtful', 'design']

/**
 * Describes the statements of law that a rule cites by code, such as DP-03. Unknown codes are skipped, because a rule
 * that an office added may cite any text.
 */
export const describeLegalFacts = (codes: string | string[], language: Language) =>
  [...new Set([codes].flat())]
    .flatMap((code) => getBuiltInLegalFacts().get(code) ?? [])
    .map((fact) => describeLegalFact(fact, language))

function describeLegalFact({code, statement, instruments, clause, certainty, sources}: LegalFact, {lang, t}: Language) {
  const noSourceMessage = unreadCertainties.includes(certainty) ? 'legalSource.notRead' : 'legalSource.notRecorded'
  return {
    code,
    statement: statement[lang],
    instrument: instruments.join(' และ') || null,
    clause,
    certainty,
    certaintyWords: t(`legalSource.certainty.${certainty}`),
    sources: sources.map((source) => ({...source, title: source.title?.[lang] ?? null})),
    noSourceNote: sources.length > 0 ? null : t(noSourceMessage),
  }
}
