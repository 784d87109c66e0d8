import type {ApiCalls} from '../generated-client.ts'

export const callDamrongtham: ApiCalls = async ({t, as}) => {
  const centre = await as('centre-head')
  const {form} = await centre.getDamrongthamMattersNew()
  const topic = form.fields.topic.options.at(-1).value
  const what = 'ไฟทางดับ แจ้งผ่านโปรแกรม'
  const {id, number, code} = await centre.postDamrongthamMattersNew({what, topic, name: 'นางบัวผัน ทดลอง'})
  t.truthy(code)
  t.like(await centre.getDamrongthamMattersById(id), {number, what, state: 'new'})
  t.like((await centre.getDamrongthamMatters({q: 'แจ้งผ่านโปรแกรม', topic})).items, {length: 1, 0: {id}})
}
