import type {Answer, Client} from '../app.ts'

type Fields = Record<string, string | string[]>
type Shown = {name: string; value?: string; options?: {value: string; selected: boolean}[]}

export const reason = 'พิมพ์ผิด'

/** Returns a form's prefilled values and version, together with a correction reason. */
export async function prefilled(who: Client, path: string): Promise<Fields> {
  const {list, version} = (await who.getJson(path)).json().form
  const fields = (list as Shown[]).map(({name, value = '', options}) => {
    const chosen = options?.flatMap((option) => (option.selected ? option.value : [])) ?? []
    return [name, chosen.length > 1 ? chosen : (chosen[0] ?? value)]
  })
  return {...Object.fromEntries(fields.filter(([, value]) => value)), version: String(version), reason}
}

export const correct = async (who: Client, path: string, changes: Fields = {}): Promise<Answer> =>
  who.postJson(path, {...(await prefilled(who, path)), ...changes})

/**
 * Submits a correction form as a browser does.
 * @returns The HTML with the confirmation questions, and `confirm`, which resubmits the form as confirmed.
 */
export async function tryOut(who: Client, path: string, changes: Fields = {}) {
  const fields = {...(await prefilled(who, path)), ...changes}
  const send = ({text}: Answer) =>
    who.post(path, {...fields, confirmed: /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''})
  const first = await send(await who.get(path))
  return {questions: first.text, confirm: () => send(first)}
}
