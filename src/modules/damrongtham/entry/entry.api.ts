// The API operations that register a matter. The answer is the petitioner's receipt and not the matter, because the
// matter may concern the caller, who then may not read it.
import {z} from 'zod'
import {orNotFound} from '#lib'
import {formOperation, formReadOperation, input, output} from '#services/api'
import {positionsExcludableFromMatter} from '../concern/concern.ts'
import {matterNatures, matterNumber, matterPath, petitionerKinds, replyChannels} from '../matter/matter.ts'
import type {registerNewMatter} from './entry.actions.ts'
import {newMatterPath} from './entry.ts'
import {findMatterTrackingUrl} from './receipt.page.ts'

const {text} = output

const receipt = z
  .object({
    id: output.id,
    href: output.href,
    number: text.describe('Such as 12/2570.'),
    receivedOn: output.date.describe('When the centre received it.'),
    code: text
      .nullable()
      .describe('The code with which the petitioner follows it. It is given once: null for a repeated `submission`.'),
    follow: text.nullable().describe('The public page that takes the code; null while that page is switched off.'),
  })
  .meta({id: 'MatterReceipt'})

type Registration = Awaited<ReturnType<typeof registerNewMatter>>

const addMatter = formOperation({
  path: newMatterPath,
  summary: 'Register a matter',
  body: {
    what: input.text(16_000).describe('The description. Leave the petitioner’s identity out of it.'),
    title: input.text(240).nullish().describe('The default is the first line of `what`.'),
    receivedOn: input.date.nullish().describe('The default is today.'),
    channel: input.text(255).optional().describe('One of the centre’s channels. The default is the first.'),
    nature: input.choice(matterNatures, 'matter.nature').optional().describe('The default is `complaint`.'),
    topic: input.text(255).nullish().describe('One of the centre’s topics.'),
    importance: input.text(255).nullish().describe('One of the centre’s levels of importance.'),
    urgent: input.boolean.nullish(),
    place: input.text(255).nullish().describe('A district, or a district and a subdistrict with a space between.'),
    spot: input.text(240).nullish().describe('The village or spot.'),
    about: input.text(30).nullish().describe('The number of an earlier matter that it refers to.'),
    petitionerKind: input
      .choice(petitionerKinds, 'matter.petitionerKind')
      .optional()
      .describe('The default is `person`, or `unnamed` without a name or contact details.'),
    name: input
      .text(240)
      .nullish()
      .describe('The petitioner’s name. No operation gives it or the contact details back.'),
    phone: input.text(60).nullish(),
    address: input.text(500).nullish(),
    email: input.text(240).nullish(),
    replyWay: input.choice(replyChannels, 'matter.replyWay').nullish().describe('How the petitioner is answered.'),
    mayShare: input.boolean.nullish().describe('The petitioner agrees to be named to the agency.'),
    named: input
      .list(input.choice([...positionsExcludableFromMatter, 'nobody']))
      .nullish()
      .describe('The posts whose holders it concerns. Whoever it concerns cannot read it.'),
    headOf: input.id.nullish().describe('The agency whose head it concerns.'),
    accused: input.text(4000).nullish().describe('The names of other officials whom it concerns, one on each line.'),
    files: input.files.optional(),
  },
  creates: true,
  answer: receipt,
  locate: ({matter}: Registration) => matterPath(matter.id),
  // Only a hash of the receipt code is stored, so the code comes from the action's result.
  async present(request, {id, location, result}) {
    const {matter, code} = orNotFound(result as Registration | undefined)
    const follow = await findMatterTrackingUrl(request.ctx, request.deps)
    return {id, href: location, number: matterNumber(matter), receivedOn: matter.receivedOn, code, follow}
  },
})

export const entryOperations = [
  addMatter,
  formReadOperation({path: newMatterPath, summary: 'The choices for a new matter', write: addMatter}),
]
