// Score bands map a percentage to a rating, such as 'good' from 80. The rating is only a suggestion: the person who
// concludes the assessment decides the verdict, and gives a reason for departing from the band.
import {arabicDigits} from '#thai'

type Band = {from: number; th: string; en: string}

/** Parses lines such as '80 ดี'. Returns null unless all percentages are different and the lowest is 0. */
export function parseScoreBands(text: string): Band[] | null {
  const bands = text
    .split('\n')
    .filter((line) => line.trim())
    .map((line) => {
      const [, number = 'NaN', name = ''] = /^([\d๐-๙.]+)%?\s+(\S.*)$/.exec(line.trim()) ?? []
      return {from: Number(arabicDigits(number)), th: name, en: name}
    })
  const limits = new Set(bands.map(({from}) => from))
  return limits.has(0) && limits.size === bands.length && bands.every(({from}) => from <= 100) ? bands : null
}

export const findScoreBandForPercent = (bands: readonly Band[], percent: number): Band | undefined =>
  bands.toSorted((a, b) => b.from - a.from).find(({from}) => from <= percent)

const normalise = (name: string): string => arabicDigits(name).replace(/\s/g, '').toLowerCase()

/** Whether a verdict is the band's name in either language, apart from spacing and case. */
export const isBandName = ({th, en}: Band, verdict: string): boolean =>
  [th, en].map(normalise).includes(normalise(verdict))
