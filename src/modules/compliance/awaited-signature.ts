// Recognises a result that only says that the document which is about to be signed is not yet signed or sent.
import {listDeclaredDocuments, type Module} from '#core'
import type {Evaluation} from '#core/rules'

type AwaitedSignature = {
  /** The date that is empty until then. Without it, the rule asks for nothing but documents of this type. */
  fact?: string
  /** The rule's other requirements, of which the signer must still be warned. */
  otherFacts?: string[]
}

declare module '#core' {
  interface DocumentDeclaration {
    /** The rules that are breached until the document is signed, by id. The signer is not warned of that breach. */
    awaitedBy?: Record<string, AwaitedSignature>
  }
}

/**
 * Whether a result only waits for the signature. A date that is known but late is still a breach.
 * @param matter the type of the approval request; a draft that has no request yet matches every type
 */
export const awaitsOnlySignature = (
  modules: readonly Module[],
  {rule, reasons}: Pick<Evaluation, 'rule' | 'reasons'>,
  matter?: string,
): boolean =>
  listDeclaredDocuments(modules)
    .filter(({name}) => !matter || name === matter)
    .flatMap(({awaitedBy}) => awaitedBy?.[rule] ?? [])
    .some((awaited) =>
      reasons.every(({fact, actual, holds}) =>
        fact === awaited.fact ? (actual ?? null) === null : !awaited.otherFacts?.includes(fact) || holds !== false,
      ),
    )
