import { trackWith, type Track } from '#shared/learning/course/course.ts';

export function trackInQuery(): Track | undefined {
  return trackWith(new URLSearchParams(location.search).get('track'));
}
