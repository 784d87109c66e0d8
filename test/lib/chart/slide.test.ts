import test from 'ava'
import * as fc from 'fast-check'
import type {ChartSlide} from '#lib/chart'
import {layOutSlide} from '#lib/chart/slide-layout.ts'
import {measureText, outlineText} from '#lib/pdf/text-outline.ts'

const names = fc.constantFrom(
  'ที่ทำการปกครองอำเภอหว้านใหญ่',
  'ต.ค. 2569',
  'สำนักงานทรัพยากรธรรมชาติและสิ่งแวดล้อมจังหวัดมุกดาหารและกลุ่มงานยุทธศาสตร์และข้อมูลเพื่อการพัฒนาจังหวัด',
  'Office of Natural Resources and Environment',
)
const figures = fc
  .option(fc.integer({min: -1000, max: 99_000_000}))
  .map((value) => ({value, text: value?.toLocaleString('en') ?? 'ไม่ทราบ'}))

const slides = fc.integer({min: 1, max: 3}).chain((length) =>
  fc.record({
    heading: names,
    subheading: names,
    notes: fc.array(names, {maxLength: 4}),
    date: fc.constant('10 มกราคม พ.ศ. 2570'),
    chart: fc.record({
      title: names,
      isOverTime: fc.boolean(),
      isStacked: fc.constant(false),
      hasLegend: fc.constant(length > 1),
      series: fc.array(names, {minLength: length, maxLength: length}),
      notes: fc.constant<string[]>([]),
      categories: fc.array(
        fc.record({
          label: names,
          totalText: fc.constant(''),
          figures: fc.array(figures, {minLength: length, maxLength: length}),
        }),
        {minLength: 1, maxLength: 10},
      ),
    }),
  }),
)

test('a slide has every name in full, inside its edges, and no text overlaps another', async (t) => {
  await fc.assert(
    fc.asyncProperty(slides, async (slide: ChartSlide) => {
      const {width, height, texts} = layOutSlide(slide, measureText)
      t.is(width * 9, height * 16)
      const written = texts.map(({text}) => text.replaceAll(' ', '')).join('')
      t.true(slide.chart.categories.every(({label}) => written.includes(label.replaceAll(' ', ''))))
      const boxes = texts.map(({text, style, x, y, isUpright}) => {
        const length = measureText(text, style)
        return isUpright
          ? {left: x - style.size, right: x + style.size / 4, top: y - length, bottom: y}
          : {left: x, right: x + length, top: y - style.size, bottom: y + style.size / 4}
      })
      t.true(boxes.every(({left, right, top, bottom}) => left >= 0 && top >= 0 && right <= width && bottom <= height))
      const overlapping = boxes.filter((one) =>
        boxes.some(
          (it) =>
            it !== one && it.left < one.right && one.left < it.right && it.top < one.bottom && one.top < it.bottom,
        ),
      )
      t.deepEqual(overlapping, [])
    }),
    {seed: 2570, numRuns: 25},
  )
})

test('a tone mark stands higher above an upper vowel or a sara am than above a bare consonant', (t) => {
  const measureHeight = (text: string) => {
    const numbers = outlineText(text, {font: 'regular', size: 100}).match(/-?[\d.]+/g) ?? []
    return -Math.min(...numbers.map(Number).filter((_, index) => index % 2 === 1))
  }
  t.true(measureHeight('ที่') > Math.max(measureHeight('ท่'), measureHeight('ที')) + 10)
  t.true(measureHeight('น้ำ') > Math.max(measureHeight('น้'), measureHeight('นำ')) + 10)
})
