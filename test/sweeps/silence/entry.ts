// Types and helpers for entering records with their required fields only.
import type {ExecutionContext} from 'ava'
import type {Deps} from '#core'
import type {Client} from '../../support/app.ts'
import {createFormSubmitterForLink, type LinkedForm} from '../duties/linked-form.ts'

type Typed = NonNullable<Parameters<LinkedForm['send']>[0]>

/** A question that an entry leaves open. The rule's result must be undecided, and link to a form with these fields. */
type OpenQuestion = {
  rule: string
  /** An answer that meets the rule. */
  yes?: Typed
  /** A stated 'no', which breaches the rule. */
  no?: Typed
}

export type MinimalEntry = {
  title: string
  /** The rule subjects that must have results afterwards, none of them a breach. */
  subjects: string[]
  enter(t: ExecutionContext): Promise<{deps: Deps; owner: Client; open?: OpenQuestion[]}>
}

/** Submits a form as a browser would, after asserting that the form marks none of the typed fields as optional. */
export async function sendRequired(
  t: ExecutionContext,
  client: Client,
  href: string,
  typed: Typed,
  files?: Parameters<LinkedForm['send']>[1],
): Promise<string> {
  const fields = (await client.getJson(href)).json().form?.fields ?? {}
  t.deepEqual(
    Object.keys(typed).filter((name) => fields[name]?.optional),
    [],
  )
  return (await createFormSubmitterForLink(t, client, href).send(typed, files)).location ?? ''
}
