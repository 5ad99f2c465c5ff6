package dev.regente.sim.textbook;

/** A position or a direction vector in a drawing, in pixels; y grows downwards. */
record Point(double x, double y) {
    /**
     * Returns the unit vector that points like the hand of a clock after the given fraction of a full turn: 0 points
     * up, and 0.25 points right.
     */
    static Point unitVectorAtTurn(double turn) {
        return new Point(Math.sin(2 * Math.PI * turn), -Math.cos(2 * Math.PI * turn));
    }

    /** Returns this point plus the vector {@code direction} multiplied by {@code times}. */
    Point plusScaled(Point direction, double times) {
        return new Point(x + direction.x * times, y + direction.y * times);
    }

    /** Returns the point at the fraction {@code share} of the way from this point to {@code other}. */
    Point interpolate(Point other, double share) {
        return new Point(x + (other.x - x) * share, y + (other.y - y) * share);
    }

    double distanceTo(Point other) {
        return Math.sqrt((other.x - x) * (other.x - x) + (other.y - y) * (other.y - y));
    }

    /** Returns the unit vector from this point to {@code other}. It points upwards if the two points are the same. */
    Point directionTo(Point other) {
        double length = distanceTo(other);
        return length < 1e-6 ? new Point(0, -1) : new Point((other.x - x) / length, (other.y - y) / length);
    }

    /** Returns this direction, turned left by a right angle. */
    Point rotatedLeft() {
        return new Point(y, -x);
    }

    @Override
    public String toString() {
        return SvgWriter.formatPoint(x, y);
    }
}
