import type {Client, TestResponse} from '../../app.ts'

type Fields = Record<string, string | string[]>
type Shown = {name: string; value?: string; options?: {value: string; selected: boolean}[]}

export const docketCorrectionReason = 'พิมพ์ผิด'

/** Returns a form's prefilled values and version, together with a correction reason. */
export async function readPrefilledFields(who: Client, path: string): Promise<Fields> {
  const {list, version} = (await who.getJson(path)).json().form
  const fields = (list as Shown[]).map(({name, value = '', options}) => {
    const chosen = options?.flatMap((option) => (option.selected ? option.value : [])) ?? []
    return [name, chosen.length > 1 ? chosen : (chosen[0] ?? value)]
  })
  return {
    ...Object.fromEntries(fields.filter(([, value]) => value)),
    version: String(version),
    reason: docketCorrectionReason,
  }
}

export const postDocketCorrection = async (who: Client, path: string, changes: Fields = {}): Promise<TestResponse> =>
  who.postJson(path, {...(await readPrefilledFields(who, path)), ...changes})

/**
 * Submits a correction form as a browser does.
 * @returns The HTML with the confirmation questions, and `confirm`, which resubmits the form as confirmed.
 */
export async function previewDocketCorrection(who: Client, path: string, changes: Fields = {}) {
  const fields = {...(await readPrefilledFields(who, path)), ...changes}
  const send = ({text}: TestResponse) =>
    who.post(path, {...fields, confirmed: /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''})
  const first = await send(await who.get(path))
  return {questions: first.text, confirm: () => send(first)}
}
