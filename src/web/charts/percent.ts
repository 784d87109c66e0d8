import {scaleLinear} from 'd3-scale'

/** Places the values between two ends from 0 to 100, with one decimal. */
export function percentScale(from: number, to: number): (value: number) => number {
  const scale = scaleLinear([from, to], [0, 1000]).clamp(true)
  return (value) => Math.round(scale(value)) / 10
}
