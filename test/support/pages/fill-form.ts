// Submits a crawled form with guessed values.
import {jsonMimeType, sendPost} from '../../tools/compare/client.ts'
import type {CrawledForm} from '../../tools/compare/crawler.ts'

/** Values to try in turn in each rejected field. */
const guesses = ['1', '15/1/2570', 'ข้อความสำหรับทดลองกรอกแบบฟอร์ม']

/**
 * Submits the form as rendered, then retries with guessed values in the rejected fields. The input must be valid for
 * the test to reach the record's version check, which runs only after validation.
 * @param tested a field whose value is not replaced
 */
export async function fillAndSend({user, form}: CrawledForm, tested = '') {
  let {fields} = form
  for (let turn = 0; ; turn++) {
    const {status, body, headers} = await sendPost(user, {...form, fields}, jsonMimeType)
    const answer = headers['content-type']?.startsWith(jsonMimeType) ? JSON.parse(String(body)) : {}
    const error = status >= 400 ? answer.error : null
    const errors: Record<string, string> = error?.fields ?? {}
    const refused = Object.keys(errors).filter(Boolean)
    const unseen = refused.filter((name) => !form.controls.some((control) => control.name === name))
    const guess = guesses[turn]
    if (!guess || refused.length === 0 || unseen.length > 0 || refused.includes(tested))
      return {status, message: String(error?.message), unseen, errors}
    const typed = refused.map((name) => {
      const choices = form.controls.flatMap((control) => (control.name === name ? control.choices : [])).filter(Boolean)
      return {name, value: choices[turn] ?? choices[0] ?? guess, fixed: false}
    })
    fields = [...fields.filter(({name}) => !refused.includes(name)), ...typed]
  }
}
