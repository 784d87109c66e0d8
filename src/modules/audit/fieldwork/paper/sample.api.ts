// The API operation that draws a working paper's sample from a file.
import {z} from 'zod'
import {orNotFound} from '#lib'
import {formOperation, input, output} from '#services/api'
import {workingPaperRoute} from './paper-route.ts'
import {loadWorkingPaperWithEngagement} from './read-paper.ts'
import {maxSampleItems, parseStoredSample, sampleMethods} from './sample.ts'
import {workingPaperPath} from './working-paper.ts'

const {text} = output

const sample = z.object({
  source: text.nullable().describe('The file and the column that were read.'),
  count: z.int().describe('The number of items in the population.'),
  size: z.int().describe('The number of items drawn.'),
  method: z.enum(sampleMethods).describe('How they were drawn.'),
  seed: text.describe('The seed, with which the draw can be repeated.'),
  drawn: z
    .array(
      z.object({
        number: z.int().describe('Its place in the population, from 1.'),
        text: text.nullable().describe('Its value in the column.'),
      }),
    )
    .describe('The items drawn, in the order of the population.'),
})

export const drawSampleFromFile = formOperation({
  path: `${workingPaperRoute}/sample`,
  summary: 'Draw a working paper’s sample from a file, in place of an earlier sample',
  body: {
    file: input.file.describe('The population, as a workbook or a text file.'),
    population: input.choice(['workbook']).optional().describe('The kind of population, which is always a file.'),
    column: input.text(120).nullish().describe('The heading of the column to read. The default is the first column.'),
    method: input.choice(sampleMethods, 'paper.sample.method').optional().describe('The default is `random`.'),
    size: input.integer(1, maxSampleItems).nullish().describe('Without it, the next three fields give the size.'),
    confidence: input.number.nullish().describe('The confidence level, in per cent. The default is 95.'),
    tolerable: input.number.nullish().describe('The tolerable error, in per cent. The default is 5.'),
    expected: input.number.nullish().describe('The expected error, in per cent. The default is 0.'),
    seed: input.text(60).nullish().describe('The seed of an earlier draw, to repeat that draw.'),
  },
  toForm: (body) => ({...body, population: 'workbook'}),
  answer: z
    .object({
      id: output.id.describe('The working paper.'),
      href: output.href,
      version: output.version,
      sample: sample.describe('Its sample.'),
    })
    .meta({id: 'WorkingPaperSample'}),
  locate: (_, {param}) => workingPaperPath({engagementId: param('id'), id: param('paperId')}),
  async present({ctx, deps}) {
    const {paper} = await loadWorkingPaperWithEngagement(ctx, deps)
    const {source, count, size, method, seed, drawn} = orNotFound(parseStoredSample(paper.sample))
    return {
      ...{id: paper.id, href: workingPaperPath(paper), version: paper.version},
      sample: {source, count, size, method, seed, drawn},
    }
  },
})
