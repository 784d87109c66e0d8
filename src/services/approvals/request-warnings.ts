// Collects the warnings for the signer of an approval request, for both the request's page and its routing slip.
import {type Ability, type Caller, type Deps, listEnabledModules, type Translate, translator} from '#core'
import type {Lang} from '#thai'
import type {VisibleDecision} from './decision.store.ts'
import {decisionPath, loadApprovalKinds, parseSignedDocumentDifferences} from './decision.ts'
import {canSeeApprovalRequestDifferences, differencesNotice, listRequestDifferences} from './differences.ts'
import {isSecretRequest} from './secret-request.ts'
import type {DecisionTable} from './tables.ts'
import {type RuleWarningParts, toWarningLines} from './warning-lines.ts'

type RecordWarning = {
  text: string
  /** The parts of `text`, by which the warnings of one rule are joined into one sentence. */
  parts?: RuleWarningParts | undefined
  /** The warning is about a secret record, so it is printed only on a secret document. */
  isSecret: boolean
  /**
   * The compliance result that caused the warning. It determines who may read a stored copy of the warning; if absent,
   * every reader of the request may.
   */
  result?: {subject: string; subjectId: string; ruleId: string; unitId: string | null; textWithoutValues: string}
}

type WarningOptions = {
  lang: Lang
  /** Includes warnings that the current user may not see, because the warnings are stored instead of shown. */
  isUnfiltered?: boolean
  /** Includes the rules that lack data. Only the proposer can add the data, and only on screen. */
  isForProposer?: boolean
  /** The type of the approval request, if there is one. */
  matter?: string
}

export type SignerWarnings = {results: RecordWarning[]; doubt?: string | undefined}

declare module '#core' {
  interface Module {
    /** Lists the current warnings about a record and its parts, limited to those that the caller may see. */
    recordWarnings?(
      deps: Deps,
      caller: Caller,
      record: {subject: string; id: string},
      options: WarningOptions,
    ): Promise<RecordWarning[]>
    /**
     * Filters the warnings stored with an approval request for one user. A warning is kept only if the user may see the
     * compliance result behind it. Values that the user may not see are removed from it.
     */
    visibleWarnings?(deps: Deps, ability: Ability, stored: RecordWarning[]): Promise<RecordWarning[]>
  }
}

/** Returns the notice of how a request differs from the records, or null if they agree. */
export async function buildRequestDifferencesNotice(
  deps: Deps,
  ability: Ability,
  decision: VisibleDecision,
  t: Translate,
) {
  const {id, state, version, toAmendSince, differences, isOwn} = decision
  const signed = toAmendSince && differences ? parseSignedDocumentDifferences(differences) : []
  const found = state === 'open' ? await listRequestDifferences(deps, deps.db, decision) : signed
  const showsItems = found.length > 0 && (await canSeeApprovalRequestDifferences(deps, ability, decision))
  const action = state === 'open' && isOwn ? `${decisionPath(id)}/update` : null
  return differencesNotice(found, {state: state === 'open' ? 'unsigned' : 'signed', showsItems, action, version}, t)
}

/**
 * Loads the warnings for the signer of a pending approval request: compliance problems of the record and its parent
 * records, and any note that the legal basis is uncertain.
 */
export async function loadCurrentSignerWarnings(
  deps: Deps,
  caller: Caller,
  decision: DecisionTable,
  options: WarningOptions,
): Promise<SignerWarnings> {
  const {state, matter, subject, subjectId: id} = decision
  const kind = state === 'open' ? (await loadApprovalKinds(deps.modules)).get(matter) : undefined
  if (!kind) return {results: []}
  const own = (await kind.warnings?.(deps, id, options.lang)) ?? []
  const results: RecordWarning[] = own.map((text) => ({text, isSecret: false}))
  for (const record of [{subject, id}, ...((await kind.parents?.(deps.db, id)) ?? [])])
    for (const module of listEnabledModules(deps, caller))
      results.push(...((await module.recordWarnings?.(deps, caller, record, {...options, matter})) ?? []))
  return {results, doubt: await kind.doubt?.(deps.db, id, translator(options.lang))}
}

/**
 * Loads all warnings about an approval request that the user may see. For a closed request, the only possible warning
 * is that the signed document differs from the data in Mukda.
 */
export const loadApprovalRequestWarnings = async (
  deps: Deps,
  caller: Caller,
  decision: VisibleDecision,
  options: WarningOptions,
) => ({
  ...(await loadCurrentSignerWarnings(deps, caller, decision, options)),
  differences: await buildRequestDifferencesNotice(deps, caller.ability, decision, translator(options.lang)),
})

async function slipLines(deps: Deps, decision: VisibleDecision, {results, doubt}: SignerWarnings): Promise<string[]> {
  // Print confidential warnings only if the approval request itself is confidential. The current user may see them, but
  // the printed routing slip passes through other people's hands.
  const printable = (await isSecretRequest(deps, decision)) ? results : results.filter(({isSecret}) => !isSecret)
  return [
    ...toWarningLines(printable, translator('th')),
    ...(printable.length < results.length ? [translator('th')('decision.warnings.unprinted')] : []),
    ...(doubt ? [doubt] : []),
  ]
}

/**
 * Builds the Thai warning lines to print on an approval request's routing slip. `isOutdated` in the result is true if
 * the submitted document no longer matches the current records.
 * @param stored the warnings that were stored when the request was decided
 */
export async function buildRoutingSlipWarnings(
  deps: Deps,
  caller: Caller,
  decision: VisibleDecision,
  stored?: SignerWarnings,
) {
  if (stored) {
    const visible = await Promise.all(
      listEnabledModules(deps, caller).map(
        (module) => module.visibleWarnings?.(deps, caller.ability, stored.results) ?? [],
      ),
    )
    const results = [...visible.flat(), ...stored.results.filter(({result}) => !result)]
    return {warnings: await slipLines(deps, decision, {...stored, results}), isOutdated: false}
  }
  if (decision.state !== 'open') return {warnings: [], isOutdated: false}
  const {differences, ...current} = await loadApprovalRequestWarnings(deps, caller, decision, {lang: 'th'})
  const warnings = await slipLines(deps, decision, current)
  if (differences) warnings.push(differences.title, ...differences.items)
  return {warnings, isOutdated: differences !== null}
}
