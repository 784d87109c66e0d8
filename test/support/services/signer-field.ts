import type {ExecutionContext} from 'ava'
import type {Client} from '../app.ts'

type SignerOption = {value: string; label: string; help: string | null; selected: boolean}

/** Asserts that a form shows the signer field with one person preselected, and returns its options. */
export async function readSignerOptions(t: ExecutionContext, client: Client, path: string, name = 'signer') {
  const signer = (await client.getJson(path)).json().form.fields[name]
  t.like(signer, {kind: 'radios'}, path)
  const options: SignerOption[] = signer.options
  t.is(options.filter(({selected}) => selected).length, 1, path)
  return options
}

/** Returns the value of the first signer whom a form offers with a name, besides the preselected one. */
export const chooseOtherSigner = async (t: ExecutionContext, client: Client, path: string): Promise<string> =>
  (await readSignerOptions(t, client, path)).find(({selected, help}) => help && !selected)?.value ?? ''
