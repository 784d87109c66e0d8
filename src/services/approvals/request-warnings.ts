// What the signer of an approval request is warned of. The request's page and its routing slip both read it here.
import {type Ability, type Caller, type Deps, modulesFor, type Translate, translator} from '#core'
import type {Lang} from '#thai'
import type {Known} from './decision.store.ts'
import {approvalKinds, decisionPath} from './decision.ts'
import {differencesNotice, differencesOf, seesDifferences} from './differences.ts'
import {isSecretRequest} from './secret-paper.ts'

/** `isSecret`: the warning is about a secret record, so it is printed only on a secret document. */
type RecordWarning = {text: string; isSecret: boolean}

declare module '#core' {
  interface Module {
    /** What is wrong with a record or its parts at this moment, as far as the caller may know of it. */
    recordWarnings?(
      deps: Deps,
      caller: Caller,
      record: {subject: string; id: string},
      lang: Lang,
    ): Promise<RecordWarning[]>
  }
}

/** Returns the notice of how a request differs from the records, or null if they agree. */
export async function requestDifferences(deps: Deps, ability: Ability, decision: Known, t: Translate) {
  const {id, state, version, toAmendSince, differences, isOwn} = decision
  const signed = toAmendSince && differences ? JSON.parse(differences) : []
  const found = state === 'open' ? await differencesOf(deps, deps.db, decision) : signed
  const showsItems = found.length > 0 && (await seesDifferences(deps, ability, decision))
  const action = state === 'open' && isOwn ? `${decisionPath(id)}/update` : null
  return differencesNotice(found, {state: state === 'open' ? 'unsigned' : 'signed', showsItems, action, version}, t)
}

/** Returns all warnings of a request for one reader. A request that has ended can only have differences. */
export async function requestWarnings(deps: Deps, caller: Caller, decision: Known, lang: Lang) {
  const t = translator(lang)
  const {state, matter, subject, subjectId: id} = decision
  const kind = state === 'open' ? (await approvalKinds(deps.modules)).get(matter) : undefined
  const modules = kind ? modulesFor(deps, caller) : []
  const results = await Promise.all(
    modules.map((each) => each.recordWarnings?.(deps, caller, {subject, id}, lang) ?? []),
  )
  return {
    results: results.flat(),
    doubt: await kind?.doubt?.(deps.db, id, t),
    differences: await requestDifferences(deps, caller.ability, decision, t),
  }
}

/** Returns the warnings as the Thai lines of a routing slip, and whether the request differs from the records. */
export async function printedWarnings(deps: Deps, caller: Caller, decision: Known) {
  if (decision.state !== 'open') return {warnings: [], isOutdated: false}
  const {results, doubt, differences} = await requestWarnings(deps, caller, decision, 'th')
  // The slip passes through more hands than those of the person who prints it.
  const printable = (await isSecretRequest(deps, decision)) ? results : results.filter(({isSecret}) => !isSecret)
  const warnings = [
    ...printable.map(({text}) => text),
    ...(printable.length < results.length ? [translator('th')('decision.warnings.unprinted')] : []),
    ...(doubt ? [doubt] : []),
    ...(differences ? [differences.title, ...differences.items] : []),
  ]
  return {warnings, isOutdated: differences !== null}
}
