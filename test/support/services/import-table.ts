// Imports a table as a person does: upload the file, and confirm its preview.
import type {Client, TestResponse} from '../client.ts'

/**
 * Confirms the preview to which an upload has led, or returns its page if that says why nothing can be imported. Any
 * other response is returned as it is, such as the redirect to questions, or the answer of a form that imports nothing.
 */
export async function confirmImportPreview(client: Client, sent: TestResponse): Promise<TestResponse> {
  if (!sent.location?.startsWith('/tables/')) return sent
  const {confirms, questions, action, form} = (await client.getJson(sent.location)).json().reading
  if (confirms) return client.post(action, {version: String(form.version)})
  return questions.length > 0 ? sent : client.get(sent.location)
}

export const importTable = async (client: Client, ...upload: Parameters<Client['upload']>): Promise<TestResponse> =>
  confirmImportPreview(client, await client.upload(...upload))

/** Answers that a table which names another year, period or agency is the right one, if the upload has asked. */
export async function acceptOtherImportTarget(client: Client, sent: TestResponse): Promise<TestResponse> {
  if (!sent.location?.startsWith('/tables/')) return sent
  const {questions, action, form} = (await client.getJson(sent.location)).json().reading
  const answers = questions.map(({field}: {field: {name: string}}) => [field.name, 'readAnyway'])
  return client.post(action, {version: String(form.version), ...Object.fromEntries(answers)})
}
